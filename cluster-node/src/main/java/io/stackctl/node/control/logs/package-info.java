/** Relays task logs from the agents to a client. */
@NullMarked
package io.stackctl.node.control.logs;

import org.jspecify.annotations.NullMarked;
