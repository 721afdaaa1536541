/**
 * A node's part in trying out the ways to other nodes, with real packets, and in looking at its own machine. The managers say who with whom and when; nothing
 * here acts by itself, and a node answers only those that a manager has named.
 */
@NullMarked
package io.stackctl.node.agent.probe;

import org.jspecify.annotations.NullMarked;
