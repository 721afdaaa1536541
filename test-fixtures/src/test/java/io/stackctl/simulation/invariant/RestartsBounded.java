package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Counts restarts independently: they stay within the policy's limit, and consecutive restarts back off. */
final class RestartsBounded implements Invariant {
    private record Row(int total, int inARow, Duration lastRun) {}

    private static final Row NONE = new Row(0, 0, Duration.ZERO);

    private final Map<TaskId, Row> rows = new HashMap<>();

    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> before, Task is) {
        if (before.isPresent()) {
            return;
        }
        switch (who) {
            case "Restarter" -> {
                var ended = lastEnded(state, is).orElseThrow();
                var row = rows.getOrDefault(ended.id(), NONE);
                rows.put(
                        is.id(),
                        ended.phase() == Phase.ORPHANED
                                ? carriedOver(state, row, ended, is)
                                : restarted(state, row, ended, is));
            }
            case "Evacuator" -> {
                Task old = moved(state, is);
                rows.put(is.id(), carriedOver(state, rows.getOrDefault(old.id(), NONE), old, is));
            }
            default -> rows.put(is.id(), NONE);
        }
    }

    /** A run of failures may end with a task that ran for the monitor period, and was then moved or interrupted. */
    private static Row carriedOver(ClusterState state, Row row, Task old, Task next) {
        boolean recovered = old.status()
                .runningSince()
                .filter(since -> !next.createdAt()
                        .isBefore(since.plus(state.spec(old.spec()).update().monitor())))
                .isPresent();
        return recovered && next.attempts().consecutive() == 0 ? new Row(row.total(), 0, Duration.ZERO) : row;
    }

    private static Row restarted(ClusterState state, Row before, Task ended, Task next) {
        var spec = state.spec(state.services().get(ended.service()).orElseThrow());
        var policy = spec.restart();
        Duration run = Duration.between(
                ended.status().runningSince().orElse(ended.status().at()),
                ended.status().at());
        Duration monitor = spec.update().monitor();
        boolean recovered = run.toMinutes() >= 10
                || run.compareTo(before.lastRun().multipliedBy(2).plus(monitor)) > 0;
        boolean asPlanned =
                ended.phase() == Phase.COMPLETE && (policy.delay().toSeconds() >= 30 || run.compareTo(monitor) > 0);
        var row = new Row(
                before.total() + 1,
                asPlanned ? 0 : recovered ? 1 : before.inARow() + 1,
                asPlanned || run.toMinutes() >= 10 ? Duration.ZERO : run);
        boolean counted = policy.maxAttempts() > 0 && policy.window().isZero();
        Violation.unless(
                !counted || row.total() <= policy.maxAttempts(), "restart %s against %s: %s", row, policy, next);
        Violation.unless(
                !next.notBefore().isBefore(earliest(ended.status().at(), policy.delay(), row.inARow())),
                "restart %s in a row comes too soon: %s",
                row.inARow(),
                next);
        return row;
    }

    /** Returns the task that an evacuation replaces: the slot's previous occupant. */
    private static Task moved(ClusterState state, Task next) {
        return state.tasks()
                .of(next.service())
                .values()
                .filter(task -> task.slot().equals(next.slot())
                        && task.occupiesSlot()
                        && !task.id().equals(next.id()))
                .findFirst()
                .orElseThrow();
    }

    private static Instant earliest(Instant end, Duration delay, int inARow) {
        if (inARow <= 5) {
            return end.plus(delay);
        }
        long seconds = Math.max(1, delay.toSeconds()) << Math.min(20, inARow - 5);
        return end.plusSeconds(Math.min(300, seconds));
    }

    private static Optional<Task> lastEnded(ClusterState state, Task next) {
        var named = next.after()
                .flatMap(id -> state.tasks().of(next.service()).get(id))
                .filter(task -> !task.alive());
        if (named.isPresent()) {
            return named;
        }
        return state.tasks()
                .of(next.service())
                .values()
                .filter(task -> task.slot().equals(next.slot()) && !task.alive())
                .max(Comparator.comparing((Task task) -> task.status().at())
                        // If two tasks ended at the same instant, a removed or outdated task is not the one restarted.
                        .thenComparing(task -> task.desired() != Desired.REMOVE)
                        .thenComparing(task -> task.spec().equals(next.spec()))
                        .thenComparing(Task::creationOrder));
    }
}
