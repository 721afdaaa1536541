package io.stackctl.simulation.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;

/** Sets the leader's wall clock at random times, and finally corrects it. */
public final class ClockSteps {
    private static final List<Duration> ERRORS = List.of(
            Duration.ofSeconds(2),
            Duration.ofSeconds(45),
            Duration.ofMinutes(10),
            Duration.ofHours(5),
            Duration.ofDays(4_000));

    private ClockSteps() {}

    /** Draws from its own generator, so that the other choices of a seed stay the same. */
    public static void begin(World world, long seed, Instant end) {
        var random = new SplittableRandom(seed * 61 + 13);
        for (var at = world.now.plusSeconds(1 + random.nextInt(40));
                at.isBefore(end);
                at = at.plusSeconds(1 + random.nextInt(40))) {
            var error = ERRORS.get(random.nextInt(ERRORS.size())).multipliedBy(random.nextInt(3) - 1L);
            world.at(at, () -> world.leader.setWallOffset(error));
        }
        world.at(end, () -> world.leader.setWallOffset(Duration.ZERO));
    }
}
