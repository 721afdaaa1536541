/** The task lifecycle on this node: creates, starts, monitors and removes the container for each assignment. */
@NullMarked
package io.stackctl.node.agent.task;

import org.jspecify.annotations.NullMarked;
