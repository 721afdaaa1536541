/** The CLI: one class per command, the output printers, and the cluster client. */
@NullMarked
package io.stackctl.cli;

import org.jspecify.annotations.NullMarked;
