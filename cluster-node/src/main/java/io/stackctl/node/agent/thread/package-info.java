/** Signaling, backoff and shutdown for the agent's threads. */
@NullMarked
package io.stackctl.node.agent.thread;

import org.jspecify.annotations.NullMarked;
