/** Tracks the volumes that this node's tasks use, and writes project files to them. */
@NullMarked
package io.stackctl.node.agent.volume;

import org.jspecify.annotations.NullMarked;
