/**
 * The task lifecycle on this node: creates, starts, monitors and removes the container for each assignment. Start at
 * {@code TaskRunner}. {@code TaskAbandonment} handles a container that cannot be killed.
 */
@NullMarked
package io.stackctl.node.agent.task;

import org.jspecify.annotations.NullMarked;
