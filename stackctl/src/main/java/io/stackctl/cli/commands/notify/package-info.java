/** The {@code notify} commands. */
@NullMarked
package io.stackctl.cli.commands.notify;

import org.jspecify.annotations.NullMarked;
