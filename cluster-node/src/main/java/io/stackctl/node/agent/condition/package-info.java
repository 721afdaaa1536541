/**
 * Detects node conditions, which are lasting problems on the host, such as a full disk. Each {@link
 * io.stackctl.node.agent.condition.ConditionCheck} checks one prerequisite of tasks, and the {@link
 * io.stackctl.node.agent.condition.ConditionMonitor} turns lasting results into a report for the leader.
 */
@NullMarked
package io.stackctl.node.agent.condition;

import org.jspecify.annotations.NullMarked;
