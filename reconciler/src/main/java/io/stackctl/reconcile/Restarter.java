package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.schedule.Place;
import io.stackctl.spec.Restart;
import java.util.Optional;

/** Finalizes tasks that ended while they were wanted, and creates another attempt if the restart policy allows it. */
final class Restarter implements Stage {
    @Override
    public void run(Draft draft) {
        for (var service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            for (var place : draft.roster(service).places()) {
                for (var task : place.tasks()) {
                    if (!task.alive() && task.staying() && !Jobs.succeeded(task)) {
                        replaceEnded(draft, service, place, task);
                    }
                }
            }
        }
    }

    private static void replaceEnded(Draft draft, Service service, Place place, Task ended) {
        var closed = new Change.PutTask(TaskShutdown.out(ended, Desired.SHUTDOWN));
        var next = covered(place, ended) || superseded(draft, service, place, ended)
                ? Optional.<Task>empty()
                : next(draft, service, ended);
        if (next.isPresent()) {
            draft.put(closed, new Change.PutTask(next.get()));
        } else {
            draft.put(closed);
            if (ranOnce(draft, service, ended)) {
                stopOutdated(draft, service, place);
            }
        }
    }

    /** Whether a run-once task completed successfully. */
    private static boolean ranOnce(Draft draft, Service service, Task ended) {
        return ended.phase() == Phase.COMPLETE
                && draft.spec(service).restart().condition() == Restart.Condition.NONE
                && !OutdatedTasks.is(draft, service, ended);
    }

    /**
     * Stops the outdated tasks that the completed task was meant to replace. If they stayed, they would be replaced
     * again and the work would run twice.
     */
    private static void stopOutdated(Draft draft, Service service, Place place) {
        for (var task : place.tasks()) {
            if (task.staying() && task.alive() && OutdatedTasks.is(draft, service, task)) {
                draft.put(TaskShutdown.of(draft, task, Desired.SHUTDOWN));
            }
        }
    }

    /** Whether a replacement for the ended task already exists. */
    private static boolean covered(Place place, Task ended) {
        for (var task : place.tasks()) {
            if (task.staying() && task.alive() && task.born().compareTo(ended.born()) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether the ended task has an outdated spec and was meant to replace a task that still fills the slot. */
    private static boolean superseded(Draft draft, Service service, Place place, Task ended) {
        for (var task : place.tasks()) {
            if (task.staying() && task.alive() && !task.id().equals(ended.id())) {
                return OutdatedTasks.is(draft, service, ended);
            }
        }
        return false;
    }

    private static Optional<Task> next(Draft draft, Service service, Task ended) {
        // If the ended task had to wait for a predecessor, its successor must wait too.
        Optional<TaskId> after = ended.after().map(_ -> ended.id());
        var attempts = counted(draft, service, ended);
        // Use the service's current restart policy, not that of the task's spec: the policy is updated in place.
        var spec = draft.spec(service);
        if (ended.phase() == Phase.ORPHANED) {
            return Retry.elsewhere(spec.restart(), ended)
                    ? Optional.of(TaskFactory.again(draft, service, ended, after, draft.now(), attempts))
                    : Optional.empty();
        }
        return Retry.of(spec.restart(), spec.mode().job(), ended)
                .map(retry -> TaskFactory.again(
                        draft,
                        service,
                        ended,
                        after,
                        retry.notBefore(),
                        retry.attempts().early(attempts.early())));
    }

    /**
     * Returns the attempts with the current rollout's early failures counted, if that rollout created the ended task.
     */
    private static Attempts counted(Draft draft, Service service, Task ended) {
        if (!(service.progress() instanceof Progress.Rolling rolling)
                || ended.born().compareTo(rolling.born()) < 0) {
            return ended.attempts().early(0);
        }
        int now = RolloutMonitor.endedEarly(draft, service, rolling, ended) ? 1 : 0;
        return ended.attempts().early(ended.attempts().early() + now);
    }
}
