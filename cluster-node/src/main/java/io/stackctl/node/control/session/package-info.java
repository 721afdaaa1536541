/**
 * The manager's side of agent connections: sessions, heartbeats, certificates and log relaying. {@code DuplicateNodes}
 * refuses a clone of a node.
 */
@NullMarked
package io.stackctl.node.control.session;

import org.jspecify.annotations.NullMarked;
