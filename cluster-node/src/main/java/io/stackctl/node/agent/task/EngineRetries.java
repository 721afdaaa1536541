package io.stackctl.node.agent.task;

import io.stackctl.cluster.Status;
import io.stackctl.node.agent.task.Inbox.Instructions;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.wire.retry.Backoff;
import java.time.Duration;
import java.util.Optional;

/** Decides whether a failed engine call is retried or fails the task. Not thread-safe. */
final class EngineRetries {
    private final TaskRunnerContext context;
    private final TaskStatusTracker tracker;
    private final ContainerStop stopper;
    private final EngineOutage outage;
    private final Backoff backoff;

    /** The number of {@link Kind#BROKEN} failures in the current phase. */
    private int failedAttempts;

    EngineRetries(TaskRunnerContext context, TaskStatusTracker tracker, ContainerStop stopper, EngineOutage outage) {
        this.context = context;
        this.tracker = tracker;
        this.stopper = stopper;
        this.outage = outage;
        this.backoff = context.retry().backoff();
    }

    /** Shows the failure in the task's status. Returns the delay before the retry; empty if the task has failed. */
    Optional<Duration> recordFailure(Instructions instructions, RuntimeFailure failure) {
        if (failure.kind() == Kind.UNSTOPPABLE) {
            stopper.report(instructions, tracker);
            return Optional.of(backoff.next());
        }
        if (failure.kind() == Kind.BROKEN) {
            failedAttempts++;
        }
        if (!shouldRetry(instructions, failure)) {
            tracker.setStatus(
                    Statuses.failed(tracker.status(), context.clock().instant(), failure.text(), Optional.empty()));
            return Optional.empty();
        }
        tracker.setBlocked(failure.text());
        if (failure.unreachable()) {
            reportOutage(instructions);
        }
        return Optional.of(backoff.next());
    }

    /** Clears the failure from the task's status. Keeps the count of failed attempts. */
    void recordSuccess() {
        backoff.reset();
        outage.engineResponded();
        stopper.reset();
        tracker.clearBlocked();
    }

    void resetFailedAttempts() {
        failedAttempts = 0;
    }

    private boolean shouldRetry(Instructions instructions, RuntimeFailure failure) {
        // Giving up on a task that is stopping or has ended could leave its container behind.
        if (failure.unreachable()
                || instructions.isStopping()
                || tracker.phase().terminal()) {
            return true;
        }
        return failure.kind() == Kind.BROKEN && failedAttempts < context.retry().maxAttempts();
    }

    private void reportOutage(Instructions instructions) {
        Status status = outage.statusDuringOutage(
                tracker.status(), instructions.isStopping(), context.clock().instant());
        if (!status.equals(tracker.status())) {
            tracker.setStatus(status);
        }
        if (tracker.phase().terminal()) {
            context.staleTasks().ended(instructions.assignment().key());
        }
    }
}
