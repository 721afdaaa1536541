package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.FailedRelease;
import io.stackctl.release.Release;
import io.stackctl.rollout.MigratedSchema;
import io.stackctl.schedule.SlotTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tries the old version of a service beside the new one, where an automatic rollback follows a {@link MigratedSchema}. */
final class RollbackTrial {
    private RollbackTrial() {}

    /** Whether the serving task must stay, because no old task has outlasted its monitor period yet. */
    static boolean holds(TickDraft draft, Service service, Task task) {
        return unproven(draft, service)
                .filter(schema -> schema.protectedTasks(service).anyMatch(task::equals))
                .isPresent();
    }

    /** Returns the service to its new version if the old one has failed, or cannot start before a serving task stops. */
    static void judge(TickDraft draft, Service service) {
        MigratedSchema schema = unproven(draft, service).orElse(null);
        if (schema == null) {
            return;
        }
        List<Task> serving = schema.protectedTasks(service).toList();
        List<SlotTasks> slots = SlotTasks.all(draft.state().tasks().of(service.id()));
        List<Task> tried = slots.stream()
                .flatMap(slot -> slot.occupants().stream())
                .filter(task -> task.alive() && !OutdatedTasks.isOutdated(draft, service, task))
                .toList();
        boolean failed = Release.failure(service).isPresent();
        if (!failed
                && tried.stream()
                        .noneMatch(task ->
                                serving.stream().anyMatch(other -> task.after().equals(Optional.of(other.id()))))) {
            return;
        }
        boolean complete = slots.stream()
                .filter(SlotTasks::inUse)
                .allMatch(slot -> slot.occupants().stream().anyMatch(serving::contains));
        Progress progress = schema.firstFailure(service)
                .<RolloutCause>map(task -> new RolloutCause.TaskFailed(
                        RolloutCause.TaskFailed.Action.PAUSE_UPDATE, task.id().value()))
                .or(() -> Optional.of(new RolloutCause.OtherServiceFailed()))
                .filter(_ -> !complete)
                .<Progress>map(cause -> new Progress.Paused(Progress.Direction.FORWARD, cause, draft.now()))
                .orElse(Progress.SETTLED);
        var changes = new ArrayList<>(FailedRelease.keepAfterTrial(schema, service, progress, failed, draft.now()));
        for (Task task : tried) {
            if (serving.stream().anyMatch(other -> other.slot().equals(task.slot()))) {
                changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN)));
            }
        }
        draft.put(changes);
    }

    private static Optional<MigratedSchema> unproven(TickDraft draft, Service service) {
        Optional<MigratedSchema> during = MigratedSchema.during(draft.state(), service);
        if (during.filter(schema -> schema.protectedTasks(service).findAny().isPresent())
                .isPresent()) {
            draft.keepAwake(service); // The end of another service's migration does not trigger an examination.
        }
        return during.filter(schema -> schema.needsTrial(service)
                && schema.proofs(service).noneMatch(time -> SlotRolloutStates.hasPassed(draft, service, time)));
    }
}
