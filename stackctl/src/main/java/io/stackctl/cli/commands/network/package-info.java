/** Commands for networks. */
@NullMarked
package io.stackctl.cli.commands.network;

import org.jspecify.annotations.NullMarked;
