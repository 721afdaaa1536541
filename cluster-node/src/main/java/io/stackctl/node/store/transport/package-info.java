/**
 * The transport for Raft messages between managers. jraft loads {@link io.stackctl.node.store.transport.RaftTransport}
 * as a service. All calls use the daemon's own server and channels; jraft opens no sockets.
 */
@NullMarked
package io.stackctl.node.store.transport;

import org.jspecify.annotations.NullMarked;
