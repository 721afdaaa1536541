/** The options that select and load compose files, and the commands that work on compose files without a cluster. */
@NullMarked
package io.stackctl.cli.compose;

import org.jspecify.annotations.NullMarked;
