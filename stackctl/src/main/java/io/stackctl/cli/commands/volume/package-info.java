/** The {@code volume} commands. */
@NullMarked
package io.stackctl.cli.commands.volume;

import org.jspecify.annotations.NullMarked;
