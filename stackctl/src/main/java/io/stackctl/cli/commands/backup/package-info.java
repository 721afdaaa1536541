/** The {@code backup} commands. */
@NullMarked
package io.stackctl.cli.commands.backup;

import org.jspecify.annotations.NullMarked;
