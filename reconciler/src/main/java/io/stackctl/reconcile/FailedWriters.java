package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.plan.FailedRelease;
import io.stackctl.release.Release;
import io.stackctl.schedule.SlotTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Stops the tasks of a failed release that have written nothing so far, because only their end shows whether the old image may return. */
final class FailedWriters {
    /** After this time, a task that has not ended counts as having written. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private FailedWriters() {}

    /** Returns whether the rollback has to wait for such tasks. */
    static boolean stop(TickDraft draft, Release release) {
        Instant deadline = release.services()
                .flatMap(service -> Release.failure(service).stream())
                .map(failure -> failure.at().plus(MAX_WAIT))
                .max(Comparator.naturalOrder())
                .orElse(draft.now());
        List<Task> undecided = draft.now().isBefore(deadline) ? FailedRelease.undecidedWriters(release) : List.of();
        if (undecided.isEmpty()) {
            return false;
        }
        for (Task task : undecided) {
            Service service = release.service(task.service()).orElseThrow();
            SlotTasks.all(draft.state().tasks().of(service.id())).stream()
                    .filter(slotTasks -> slotTasks.slot().equals(task.slot()))
                    .forEach(slotTasks -> Replacement.suspend(draft, service, slotTasks, task::equals));
        }
        draft.wakeAt(deadline);
        draft.requestAnotherSweep();
        return true;
    }

    /** Whether the service's new version must neither start nor take over, because its release is about to be rolled back. */
    static boolean holdBack(TickDraft draft, Service service) {
        return Release.of(draft.state(), service)
                .filter(release -> ReleaseTransitions.needsRollback(release) && release.changes(service.id()))
                .isPresent();
    }
}
