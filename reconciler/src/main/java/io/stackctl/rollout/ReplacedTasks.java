package io.stackctl.rollout;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides how long a rollout waits for the tasks that start-first replacements have taken over from. Whoever did not ask
 * for an overlap may assume that the old version has ended. Whoever did may still assume that it gets no new requests.
 */
public record ReplacedTasks(ServiceSpec spec, Progress.Rolling rolling) {
    /** The slot's tasks that are older than its replacement, and are in the course of a regular shutdown. */
    public static List<Task> stoppingIn(SlotTasks slotTasks) {
        Task replacement = ServiceVerdict.currentTask(slotTasks);
        return slotTasks.tasks().stream()
                .filter(task -> ProgressDeadline.isStopping(task)
                        && task.stopFailure().isEmpty()
                        && task.creationOrder().compareTo(replacement.creationOrder()) < 0)
                .toList();
    }

    /** When the wait for one of those tasks ends at the latest. Empty if the rollout does not wait for it. */
    public Optional<Instant> awaitedUntil(SlotTasks slotTasks, Task old, ServiceSpec ofOld) {
        Task replacement = ServiceVerdict.currentTask(slotTasks);
        Instant started = replacement.status().runningSince().orElse(replacement.createdAt());
        Optional<Instant> limit = Optional.of(Collections.max(List.of(rolling.startedAt(), started))
                .plus(spec.timings().progressDeadline())
                .plus(ProgressDeadline.timeToStop(spec, ofOld)));
        Rollout policy = rolling.direction() == Progress.Direction.FORWARD ? spec.update() : spec.rollback();
        if (policy.orderUnset()) {
            return limit;
        }
        if (!TraefikDrain.callsTasks(ofOld, spec) && !TraefikDrain.callsContainers(ofOld)) {
            return Optional.empty();
        }
        Duration afterLastRequest =
                TraefikDrain.of(spec, ofOld, /* isReplaced= */ true).minus(TraefikDrain.DRAIN);
        if (afterLastRequest.isNegative()) {
            return limit;
        }
        return switch (old.serving()) {
            case Serving.Draining draining -> Optional.of(draining.until().minus(afterLastRequest));
            case Serving.OutOfRotation _ -> Optional.empty();
            case Serving.Pending _, Serving.InRotation _, Serving.Leaving _ -> limit;
        };
    }
}
