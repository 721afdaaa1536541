package io.stackctl.rollout;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Follows the verdicts of slots that a command has started outside a rollout, until they have stayed up for the monitor
 * period or have failed. Not thread-safe.
 */
public final class StartWatch {

    /** What the command does next. */
    public sealed interface Result {}

    public record Waiting() implements Result {}

    public record Done() implements Result {}

    /** {@code task} has crashed, or cannot start. */
    public record Failed(Task task) implements Result {}

    private record Observation(TaskId task, boolean up, boolean blocked) {}

    private static final class History {
        private Optional<Observation> last = Optional.empty();
        private Instant changedAt = Instant.MIN;
        private boolean passedMonitor;
    }

    private final Instant start;
    private final Map<ServiceId, Map<Slot, History>> histories = new TreeMap<>();

    /** Crashes until {@code start} do not count. */
    public StartWatch(Instant start) {
        this.start = start;
    }

    /** Periods are measured between calls, so an offset of {@code now} from the leader's clock does not shorten them. */
    public Result observe(ServiceSpec spec, List<SlotTasks> tasksBySlot, Instant now) {
        Result result = new Done();
        for (SlotTasks slotTasks : tasksBySlot) {
            Result ofSlot = observeSlot(spec, slotTasks, now);
            if (ofSlot instanceof Failed) {
                return ofSlot;
            }
            if (ofSlot instanceof Waiting) {
                result = ofSlot;
            }
        }
        return result;
    }

    private Result observeSlot(ServiceSpec spec, SlotTasks slotTasks, Instant now) {
        Task task = ServiceVerdict.currentTask(slotTasks);
        ServiceVerdict verdict = ServiceVerdict.ofSlot(spec, slotTasks, now);
        if (verdict instanceof ServiceVerdict.CrashLooping loop && !mayCrashAgain(spec, loop, task, now)) {
            verdict = ServiceVerdict.ofTask(spec, task, now);
        }
        History history = histories
                .computeIfAbsent(task.service(), _ -> new TreeMap<>())
                .computeIfAbsent(slotTasks.slot(), _ -> new History());
        var seen = Optional.of(new Observation(
                task.id(), verdict instanceof ServiceVerdict.Up, verdict instanceof ServiceVerdict.Blocked));
        if (!history.last.equals(seen)) {
            history.last = seen;
            history.changedAt = now;
            // Workers that exit in order to be restarted may never all be up at once.
            history.passedMonitor &= SlotHealth.previousExit(slotTasks, task)
                    .filter(exit -> exit.phase() == Phase.COMPLETE)
                    .isPresent();
        }
        Duration unchanged = Duration.between(history.changedAt, now);
        Duration monitor = Collections.min(List.of(spec.update().monitor(), Thresholds.MAX_WATCH));
        history.passedMonitor |= verdict instanceof ServiceVerdict.Up && unchanged.compareTo(monitor) >= 0;
        return switch (verdict) {
            case ServiceVerdict.Idle _ -> new Done();
            case ServiceVerdict.Up _, ServiceVerdict.Starting _ -> history.passedMonitor ? new Done() : new Waiting();
            case ServiceVerdict.Blocked _ ->
                unchanged.compareTo(Thresholds.BLOCKED_GRACE) >= 0 ? new Failed(task) : new Waiting();
            case ServiceVerdict.CrashLooping(int restarts, var lastExit) ->
                restarts >= Thresholds.LASTING_CRASH_LOOP ? new Failed(lastExit.orElse(task)) : new Waiting();
        };
    }

    /** The command may have removed the cause of earlier crashes. A task that has outlived the last one is monitored like any other. */
    private boolean mayCrashAgain(ServiceSpec spec, ServiceVerdict.CrashLooping loop, Task task, Instant now) {
        return SlotHealth.isKeptRunning(spec)
                && loop.lastExit()
                        .filter(exit -> exit.status().at().isAfter(start))
                        .filter(exit -> !now.isAfter(
                                task.status().runningSince().orElse(now).plus(SlotHealth.lifetime(exit))))
                        .isPresent();
    }
}
