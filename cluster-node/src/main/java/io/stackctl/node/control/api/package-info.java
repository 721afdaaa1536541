/** The gRPC services that a manager offers to clients, and the code that builds their responses. */
@NullMarked
package io.stackctl.node.control.api;

import org.jspecify.annotations.NullMarked;
