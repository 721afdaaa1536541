package io.stackctl.node.agent.condition;

import io.stackctl.cluster.reason.Advice;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks one prerequisite of a node's tasks, such as disk space or the clock. Each check runs on its own thread, so it
 * may block.
 */
@FunctionalInterface
public interface ConditionCheck {
    /**
     * Returns what is wrong and what to do about it, or empty if nothing is. Each change of the text is a write to the
     * Raft log, so it should contain no changing numbers.
     *
     * @throws IOException if the check is inconclusive; the previous verdict is then kept
     */
    Optional<Advice> problem() throws IOException, InterruptedException;
}
