/**
 * The control plane. {@link io.stackctl.node.control.loop.ControlLoop} is the only writer of the cluster state, the
 * gRPC services submit requests to it, and {@link io.stackctl.node.control.loop.Publisher} publishes the results.
 */
@NullMarked
package io.stackctl.node.control;

import org.jspecify.annotations.NullMarked;
