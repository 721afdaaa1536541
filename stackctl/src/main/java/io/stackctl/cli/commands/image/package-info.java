/** The {@code image} commands. */
@NullMarked
package io.stackctl.cli.commands.image;

import org.jspecify.annotations.NullMarked;
