package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.WaitReason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates all tasks. A new task is only prepared; the {@link Starter} stage lets it run. */
final class TaskFactory {
    private TaskFactory() {}

    /**
     * Creates the first task of a slot, or its first task under a new spec. {@code after} is the task that must end
     * before it starts.
     */
    static Task create(TickDraft draft, Service service, Slot slot, Optional<TaskId> after) {
        return create(draft, service, slot, after, Attempts.NONE);
    }

    static Task create(TickDraft draft, Service service, Slot slot, Optional<TaskId> after, Attempts attempts) {
        return task(draft, service, service.version(), slot, after, draft.now(), attempts);
    }

    /** Creates the first task of a slot with the previous spec, because the new spec is limited to the canary slots. */
    static Task createWithPreviousSpec(TickDraft draft, Service service, Slot slot, Optional<TaskId> after) {
        var version = service.previous().orElseThrow();
        return task(draft, service, version, slot, after, draft.now(), Attempts.NONE);
    }

    /** Creates the next attempt after the given task. */
    static Task nextAttempt(
            TickDraft draft,
            Service service,
            Task previous,
            Optional<TaskId> after,
            Instant notBefore,
            Attempts attempts) {
        return task(draft, service, version(draft, service, previous), previous.slot(), after, notBefore, attempts);
    }

    /**
     * The spec version for a restarted task. While a rollout is in progress or paused, an outdated slot keeps its
     * version, because only the rollout may change it.
     */
    private static SpecVersion version(TickDraft draft, Service service, Task previous) {
        return switch (service.progress()) {
            case Progress.Rolling _, Progress.Paused _ ->
                OutdatedTasks.isOutdated(draft, service, previous) ? previous.version() : service.version();
            case Progress.Settled _, Progress.RolledBack _ -> service.version();
        };
    }

    private static Task task(
            TickDraft draft,
            Service service,
            SpecVersion version,
            Slot slot,
            Optional<TaskId> after,
            Instant notBefore,
            Attempts attempts) {
        Task task = new Task(
                new TaskKey(service.id(), new TaskId(draft.ids().next())),
                version,
                slot,
                Optional.empty(),
                Desired.READY,
                Status.of(Phase.NEW, draft.now(), "created"),
                Serving.PENDING,
                draft.nextCreationOrder(),
                draft.now(),
                after,
                notBefore,
                attempts,
                List.of(),
                Optional.empty());
        if (notBefore.isAfter(draft.now())) {
            return task.withWaitReason(new WaitReason.RestartDelay());
        }
        return task;
    }
}
