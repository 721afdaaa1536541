package io.stackctl.node.agent.task;

import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.view.TaskAssignment;
import java.util.Locale;
import java.util.Optional;

/** Waits for a task's turn to have its container created or started. Used by one runner thread. */
final class StartQueue {
    static final String WAITING = "waiting for other containers on this node to start";

    private final FairLimit starts;
    private final Inbox inbox;
    private final TaskStatusTracker tracker;

    StartQueue(FairLimit starts, Inbox inbox, TaskStatusTracker tracker) {
        this.starts = starts;
        this.inbox = inbox;
        this.tracker = tracker;
    }

    /** Reports a long wait, and clears the reason of any wait once it is the task's turn. Returns empty if the task is told to stop meanwhile. */
    Optional<FairLimit.Permit> await(TaskAssignment task) throws InterruptedException {
        var permit = starts.acquire(FairLimit.stackOf(task.spec()), AgentLimits.START_WAIT_REPORT, () -> {
            tracker.setMessage(WAITING);
            return !inbox.instructions().ends();
        });
        if (permit.isPresent() && inbox.instructions().ends()) {
            permit.get().close();
            return Optional.empty();
        }
        permit.ifPresent(_ -> tracker.setMessage(tracker.phase().name().toLowerCase(Locale.ROOT)));
        return permit;
    }
}
