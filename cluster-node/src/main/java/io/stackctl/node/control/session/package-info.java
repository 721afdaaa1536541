/** The manager's side of agent connections: sessions, heartbeats, certificates and log relaying. */
@NullMarked
package io.stackctl.node.control.session;

import org.jspecify.annotations.NullMarked;
