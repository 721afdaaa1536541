/** Commands for nodes. */
@NullMarked
package io.stackctl.cli.commands.node;

import org.jspecify.annotations.NullMarked;
