/** Socket, RPC, process and host utilities shared by several parts of the daemon. */
@NullMarked
package io.stackctl.node.io;

import org.jspecify.annotations.NullMarked;
