package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import java.util.List;

/** A completed run causes no backoff. */
public record OnlyFailuresCount(ServiceHistory history) implements Invariant {
    /** Longer than any monitor period of an edited service. */
    private static final Duration COMPLETED_RUN = Duration.ofSeconds(6);

    @Override
    public void committed(World world, List<Change> changes) {
        for (Task ended : history.tasks()) {
            if (ended.phase() == Phase.COMPLETE
                    && history.became(ended, task -> !task.alive())
                    && ranLongEnough(ended)) {
                history.successor(ended)
                        .filter(next -> next.createdAt().equals(world.now))
                        .ifPresent(next -> check(world, next));
            }
        }
    }

    private static boolean ranLongEnough(Task ended) {
        return ended.status()
                .runningSince()
                .filter(since ->
                        since.plus(COMPLETED_RUN).isBefore(ended.status().at()))
                .isPresent();
    }

    private void check(World world, Task next) {
        world.coverage.count("completed run checked");
        Violation.unless(
                !next.notBefore()
                        .isAfter(world.now.plus(history.spec().restart().delay())),
                "a completed run causes backoff %s",
                history);
    }
}
