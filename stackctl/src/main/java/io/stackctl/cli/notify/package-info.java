/** The {@code notify} commands. */
@NullMarked
package io.stackctl.cli.notify;

import org.jspecify.annotations.NullMarked;
