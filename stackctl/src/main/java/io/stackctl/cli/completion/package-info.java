/** Shell completion of command lines. Start with {@link Completion}. */
@NullMarked
package io.stackctl.cli.completion;

import org.jspecify.annotations.NullMarked;
