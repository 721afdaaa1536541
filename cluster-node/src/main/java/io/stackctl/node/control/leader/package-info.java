/** Leader discovery, request forwarding, Raft voter membership and linearizable reads. */
@NullMarked
package io.stackctl.node.control.leader;

import org.jspecify.annotations.NullMarked;
