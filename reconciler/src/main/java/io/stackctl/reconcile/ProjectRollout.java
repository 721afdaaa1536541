package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.release.Scaling;
import io.stackctl.schedule.Place;
import io.stackctl.spec.Restart;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/**
 * The steps that the rollout of a project's service adds to a rolling update. {@link ProjectOrder} decides when the
 * rollout may proceed.
 */
final class ProjectRollout {
    private ProjectRollout() {}

    /**
     * The release that deployed the current spec of a project's service. Empty for any other service, and after a
     * manual update.
     */
    static Optional<Release> release(Draft draft, Service service) {
        var spec = draft.spec(service);
        if (!ProjectLifecycle.applies(spec)) {
            return Optional.empty();
        }
        return Release.of(draft.state(), service)
                .filter(release -> release.key(service.id())
                        .flatMap(draft.state().specs()::get)
                        .filter(deployed -> Scaling.only(deployed, spec))
                        .isPresent());
    }

    /**
     * Whether the rollout only restarts tasks of a settled revision. A failure is then no reason to roll back to the
     * previous spec.
     */
    static boolean restartsSettledSpec(Draft draft, Service service) {
        return release(draft, service)
                .filter(release -> release.revision().result() == StackRevision.Result.SETTLED)
                .isPresent();
    }

    /** When the deploy that this rollout belongs to times out. */
    static Optional<Instant> deadline(Draft draft, Service service, Progress.Rolling rolling) {
        return release(draft, service)
                .flatMap(release -> release.revision().deadline())
                .filter(deadline -> rolling.direction() == Progress.Direction.FORWARD
                        && rolling.startedAt().isBefore(deadline));
    }

    /**
     * Gives a new task to each slot for which {@link #needsRestart} is true, and returns whether there was such a slot.
     */
    static boolean restartEndedTasks(Draft draft, Service service) {
        boolean restarted = false;
        for (var place : draft.slotIndex(service).places()) {
            if (needsRestart(draft, service, place)) {
                restarted = true;
                restart(draft, service, place);
            }
        }
        return restarted;
    }

    /**
     * Whether the slot's up-to-date task ended before the rollout began. An outdated task is left to the rolling
     * update.
     */
    static boolean needsRestart(Draft draft, Service service, Place place) {
        return service.progress() instanceof Progress.Rolling rolling
                && place.newest().born().compareTo(rolling.born()) < 0
                && place.endedBy(rolling.startedAt())
                && !OutdatedTasks.isOutdated(draft, service, place.givenUp().orElse(place.newest()))
                && SlotRolloutStates.isReplaceable(draft, place);
    }

    private static void restart(Draft draft, Service service, Place place) {
        var changes = new ArrayList<Change>();
        if (draft.spec(service).mode().job()) {
            // Completed tasks count toward a job's completions, so remove the tasks of the previous run.
            place.tasks()
                    .forEach(task -> changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.REMOVE))));
        }
        var after = Optional.of(place.newest().id());
        changes.add(new Change.PutTask(TaskFactory.create(draft, service, place.slot(), after)));
        draft.put(changes);
    }

    /** Whether nothing runs in the slot or is about to run again, so that replacing its task interrupts nothing. */
    static boolean isIdle(Draft draft, Service service, Place place) {
        return place.staying().stream().allMatch(task -> !task.alive() || awaitsStart(draft, service, place, task));
    }

    /**
     * Whether the task is not yet allowed to run, and is not merely the replacement for a task that crashed or had to
     * leave its node.
     */
    static boolean awaitsStart(Draft draft, Service service, Place place, Task task) {
        if (task.desired() != Desired.READY || !task.alive() || task.attempts().total() > 0) {
            return false;
        }
        boolean restarts = draft.spec(service).restart().condition() != Restart.Condition.NONE;
        return place.tasks().stream()
                .filter(older -> older.born().compareTo(task.born()) < 0 && StartOrder.mayHaveStarted(older))
                .filter(older -> older.desired() != Desired.REMOVE && (older.alive() || !older.going()))
                .filter(older -> draft.spec(task).keepsTasksOf(draft.spec(older)))
                .noneMatch(older -> older.alive()
                        || (restarts
                                && older.phase() == Phase.ORPHANED
                                && older.status().at().equals(task.createdAt()))
                        || older.status().at().isAfter(task.createdAt()));
    }
}
