package io.stackctl.report;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A service that still counts as crash-looping, but does not fail a release: the release did not change it, its crashes
 * began earlier, and all of its replicas serve again.
 *
 * @param failures the most failures in a row among its replicas
 */
public record RecoveredService(String name, String shortName, int failures) {
    /** Uses only the history and not the plan, so that a deploy and a later wait agree. Empty without the history. */
    public static List<RecoveredService> of(StackStatus status, Expectation expected, Optional<Stack> history) {
        return history.stream()
                .flatMap(stack -> stack.revisions().stream())
                .filter(revision -> revision.number() == expected.stackRevision())
                .flatMap(release ->
                        status.services().stream().flatMap(service -> of(status, service, release.at()).stream()))
                .toList();
    }

    private static Optional<RecoveredService> of(StackStatus status, ServiceState service, Instant releasedAt) {
        if (!service.service().updatedAt().isBefore(releasedAt)
                || !(service.verdict(status.nodes(), status.at()) instanceof ServiceVerdict.CrashLooping)) {
            return Optional.empty();
        }
        Slots slots = SlotView.slots(status, service);
        int failures = 0;
        for (SlotTasks slotTasks : slots.kept()) {
            if (!ServiceVerdict.isAwaited(slotTasks, status.nodes())) {
                continue;
            }
            Task task = ServiceVerdict.currentTask(slotTasks);
            if (!ServiceVerdict.ofTask(service.spec(), task, status.at()).isUpOrIdle()
                    || TaskDescriptions.downNode(task, status.nodes()).isPresent()) {
                return Optional.empty();
            }
            if (ServiceVerdict.ofSlot(service.spec(), slotTasks, status.at())
                    instanceof ServiceVerdict.CrashLooping loop) {
                if (!task.createdAt().isBefore(releasedAt)
                        && !hasOutlivedRelapse(service, task, loop, releasedAt, status.at())) {
                    return Optional.empty();
                }
                failures = Math.max(failures, loop.restarts());
            }
        }
        return slots.missing().isEmpty()
                ? Optional.of(new RecoveredService(service.name(), service.shortName(), failures))
                : Optional.empty();
    }

    /**
     * For a slot that has crashed since the release began. A loop that continues also serves between its crashes, so the
     * task must have run for longer than its predecessor.
     */
    private static boolean hasOutlivedRelapse(
            ServiceState service, Task task, ServiceVerdict.CrashLooping loop, Instant releasedAt, Instant now) {
        boolean beganEarlier = task.attempts().recent().reversed().stream()
                .limit(loop.restarts())
                .anyMatch(releasedAt::isAfter);
        return beganEarlier
                && loop.lastExit()
                        .flatMap(exit ->
                                task.status().runningSince().map(since -> since.plus(SlotHealth.lifetime(exit))))
                        .filter(outlived -> now.isAfter(
                                outlived.plus(service.spec().update().monitor())))
                        .isPresent();
    }
}
