package io.stackctl.rollout;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.plan.Specs;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.TaskTimings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds slots from histories such as {@code crash:2 exit:30 up:5}: each task's outcome, and the seconds that it took. */
final class Histories {
    static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    static final ServiceSpec SPEC = Specs.service("web")
            .withRestart(new Restart(Restart.Condition.ANY, Duration.ofSeconds(1), 0, Duration.ZERO))
            .withTimings(new TaskTimings(Duration.ZERO, Duration.ofMinutes(10)));

    private Histories() {}

    /** Slots are separated by slashes. */
    static List<SlotTasks> slots(String histories) {
        String[] each = histories.split("/", -1);
        return IntStream.range(0, each.length)
                .mapToObj(index -> slot(index + 1, each[index].strip()))
                .toList();
    }

    static SlotTasks slot(int replica, String history) {
        List<String[]> steps = Stream.of(history.split(" ", -1))
                .map(step -> step.split(":", -1))
                .toList();
        Instant start = NOW.minusSeconds(
                steps.stream().mapToInt(step -> Integer.parseInt(step[1])).sum());
        var tasks = new ArrayList<Task>();
        for (String[] step : steps) {
            Attempts attempts = tasks.isEmpty()
                    ? Attempts.NONE
                    : Retry.of(SPEC, SlotTasks.all(tasks).getFirst(), tasks.getLast())
                            .orElseThrow()
                            .attempts();
            Instant end = start.plusSeconds(Integer.parseInt(step[1]));
            tasks.add(task(replica, step[0], start, end, attempts));
            start = end;
        }
        return SlotTasks.all(tasks).getFirst();
    }

    private static Task task(int replica, String outcome, Instant start, Instant end, Attempts attempts) {
        Phase phase = Map.of(
                        "crash",
                        Phase.FAILED,
                        "exit",
                        Phase.COMPLETE,
                        "up",
                        Phase.RUNNING,
                        "starting",
                        Phase.STARTING,
                        "unplaced",
                        Phase.NEW)
                .get(outcome);
        boolean ran = Objects.requireNonNull(phase).compareTo(Phase.RUNNING) >= 0;
        var status = new Status(
                phase,
                phase.terminal() ? end : start,
                TaskActivity.routine(""),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(start).filter(_ -> ran),
                List.of(),
                false,
                List.of(),
                new TreeMap<>());
        Serving serving = phase == Phase.RUNNING ? new Serving.InRotation(Revision.ZERO) : Serving.PENDING;
        var task = new Task(
                new TaskKey(new ServiceId("web"), new TaskId("t" + replica + "x" + attempts.total())),
                SpecVersion.FIRST,
                new Slot.Replica(replica),
                Optional.of(new NodeId("n1")).filter(_ -> phase != Phase.NEW),
                phase.terminal() ? Desired.SHUTDOWN : Desired.RUNNING,
                status,
                phase.terminal() ? Serving.OUT : serving,
                new CreationOrder(Revision.ZERO, attempts.total()),
                start,
                Optional.empty(),
                start,
                attempts,
                List.of(),
                Optional.empty());
        return phase == Phase.NEW ? task.withWaitReason(new WaitReason.Unschedulable("no node")) : task;
    }
}
