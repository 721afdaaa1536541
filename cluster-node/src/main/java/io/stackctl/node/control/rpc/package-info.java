/** Shared gRPC support: bounded streams, errors and timeouts. */
@NullMarked
package io.stackctl.node.control.rpc;

import org.jspecify.annotations.NullMarked;
