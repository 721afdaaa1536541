/** Tests of CLI commands against an in-process cluster. Start with {@code ServiceTutorialTest}. */
@NullMarked
package io.stackctl.cli;

import org.jspecify.annotations.NullMarked;
