package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.port.TargetChange;
import io.stackctl.rollout.NetworkSidecars;
import io.stackctl.rollout.PortReadiness;
import io.stackctl.rollout.Thresholds;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Whether the tasks that a rollout keeps listen on the new targets of its published ports.
 *
 * @param waiting whether a task has yet to report that it does
 */
record TargetCheck(boolean waiting, Optional<RolloutCause> failure) {
    private static final TargetCheck PASSED = new TargetCheck(false, Optional.empty());

    /** Shorter than the five seconds after which Docker's CLI takes unchanged tasks for a success. */
    private static final Duration CLOSED_GRACE = Duration.ofSeconds(2);

    /** Agents before version 1.4 do not look at a running task's ports again, so their silence cannot fail an edit. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

    static TargetCheck of(TickDraft draft, Service service, Progress.Rolling rolling) {
        List<TargetChange> changes = service.previous()
                .flatMap(version -> draft.state().specs().get(new SpecKey(service.id(), version)))
                .map(previous -> TargetChange.between(previous, draft.spec(service)))
                .orElse(List.of());
        if (changes.isEmpty()) {
            return PASSED;
        }
        Instant editedAt = Collections.max(List.of(rolling.startedAt(), service.updatedAt()));
        List<Service> sidecars = NetworkSidecars.of(draft.state(), service).stream()
                .filter(sidecar -> isReplacedSince(draft, sidecar, editedAt))
                .toList();
        if (sidecars.stream().anyMatch(sidecar -> NetworkSidecars.awaitsOwner(draft.state(), sidecar, service))) {
            return PASSED;
        }
        boolean rollingBack = PortReadiness.isRollingBack(draft.state(), service);
        Duration sidecarWait = rollingBack
                ? Thresholds.LISTEN_WAIT
                : draft.spec(service).pace().progressDeadline();
        boolean waiting = false;
        for (Task task : keptTasks(draft, service)) {
            for (TargetChange change : changes) {
                if (!change.mayCutOff(task)) {
                    continue;
                }
                if (!task.status().activity().ports().closed().contains(change.to())) {
                    waiting |= !SlotRolloutStates.hasPassed(draft, service, editedAt.plus(REPORT_TIMEOUT));
                    continue;
                }
                Instant deadline = sidecars.isEmpty() ? listenDeadline(task, editedAt) : editedAt.plus(sidecarWait);
                if (!SlotRolloutStates.hasPassed(draft, service, deadline)) {
                    waiting = true;
                } else if (!rollingBack) {
                    return new TargetCheck(false, Optional.of(cause(change)));
                }
            }
        }
        return new TargetCheck(waiting, Optional.empty());
    }

    private static boolean isReplacedSince(TickDraft draft, Service sidecar, Instant editedAt) {
        return sidecar.progress() instanceof Progress.Rolling
                || draft.state()
                        .tasks()
                        .of(sidecar.id())
                        .values()
                        .anyMatch(task -> task.status()
                                .runningSince()
                                .filter(editedAt::isBefore)
                                .isPresent());
    }

    private static List<Task> keptTasks(TickDraft draft, Service service) {
        return draft.state()
                .tasks()
                .of(service.id())
                .values()
                .filter(task -> Replacement.isServing(draft, task) && !OutdatedTasks.isOutdated(draft, service, task))
                .toList();
    }

    /** A task that started after the edit may still be opening its ports. */
    private static Instant listenDeadline(Task task, Instant editedAt) {
        return task.status()
                .runningSince()
                .filter(editedAt::isBefore)
                .map(since -> since.plus(Thresholds.LISTEN_WAIT))
                .orElse(editedAt.plus(CLOSED_GRACE));
    }

    /** No decision depends on this cause, so it is stored as text, which every manager and client can read. */
    private static RolloutCause cause(TargetChange change) {
        return new RolloutCause.Unrecognized(
                "a task is listening on port " + change.from() + ", but not on the new target port " + change.to(),
                false);
    }
}
