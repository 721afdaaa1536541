/**
 * Finds a node's conditions. Each {@link io.stackctl.node.agent.condition.ConditionCheck} observes one thing that tasks
 * depend on, and the {@link io.stackctl.node.agent.condition.ConditionMonitor} turns lasting results into a report for
 * the leader.
 */
@NullMarked
package io.stackctl.node.agent.condition;

import org.jspecify.annotations.NullMarked;
