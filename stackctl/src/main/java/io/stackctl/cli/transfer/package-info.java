/** Displays the progress of long data transfers. */
@NullMarked
package io.stackctl.cli.transfer;

import org.jspecify.annotations.NullMarked;
