/** The {@code volume} commands. */
@NullMarked
package io.stackctl.cli.volume;

import org.jspecify.annotations.NullMarked;
