package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.view.TaskAssignment;
import java.util.Locale;
import java.util.Optional;

/**
 * Makes a task wait for a permit to create or start its container, which limits concurrent starts on the node. Used by
 * one runner thread.
 */
final class StartQueue {
    static final String WAITING = "waiting for other containers on this node to start";
    static final String WAITING_FOR_ENGINE = "waiting for the engine to start its container";

    private final TaskRunnerContext context;
    private final Inbox inbox;
    private final TaskStatusTracker tracker;

    private boolean networkAwaited;

    StartQueue(TaskRunnerContext context, Inbox inbox, TaskStatusTracker tracker) {
        this.context = context;
        this.inbox = inbox;
        this.tracker = tracker;
    }

    /** Waits, once and for a limited time, for {@link NetworkReadiness}. Returns false if the task is told to stop meanwhile. */
    boolean awaitNetwork(TaskAssignment task) throws InterruptedException {
        var deadline = context.leases().now().plus(AgentLimits.NETWORK_READY_TIMEOUT);
        while (!networkAwaited && !inbox.forbidsStart()) {
            networkAwaited = context.readiness().await(task, AgentLimits.NETWORK_POLL_INTERVAL)
                    || context.leases().now().compareTo(deadline) >= 0;
            if (!networkAwaited) {
                tracker.setWaiting("waiting for this node to apply DNS and load balancer updates");
            }
        }
        return !inbox.forbidsStart();
    }

    /**
     * Waits for a start permit. Reports a long wait in the task's status, and clears any waiting message once the
     * permit is acquired. Returns empty if the task is told to stop meanwhile.
     */
    Optional<FairLimit.Permit> await(TaskAssignment task) throws InterruptedException {
        // Starts take priority over creations, or the first container of a large service would start only after all
        // others were created.
        var priority = tracker.phase() == Phase.STARTING ? FairLimit.Priority.HIGH : FairLimit.Priority.NORMAL;
        var permit = context.startLimit()
                .acquire(FairLimit.stackOf(task.spec()), priority, AgentLimits.START_WAIT_REPORT_DELAY, () -> {
                    tracker.setWaiting(WAITING);
                    return !inbox.forbidsStart();
                });
        if (permit.isPresent() && inbox.forbidsStart()) {
            permit.get().close();
            return Optional.empty();
        }
        permit.ifPresent(_ -> tracker.setActivity(
                tracker.phase() == Phase.STARTING
                        ? TaskActivity.waiting(WAITING_FOR_ENGINE)
                        : TaskActivity.routine(tracker.phase().name().toLowerCase(Locale.ROOT))));
        return permit;
    }
}
