package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.operator.ReleaseSequence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a report says is true of its release, whatever came before. It takes the same properties as {@link SimulationTest}. */
@Tag("simulation")
@Tag("seeded")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class ReleaseSequencesTest {
    private static final int SEEDS = 400;

    /** Each sequence runs about twenty commands, so the requested number of seeds is divided by this. */
    private static final int SHARE = 10;

    @Test
    void causesAdviceAndProgressAreThoseOfTheRelease(@TempDir Path directory) throws IOException {
        long count = Math.ceilDiv(Seeds.selected(SEEDS).count(), SHARE);
        var coverage = new Coverage();
        var seedsByFinding = new TreeMap<String, List<Long>>();
        for (long seed : Seeds.selected(SEEDS).limit(count).toArray()) {
            try (var sequence = new ReleaseSequence(seed, coverage, directory)) {
                sequence.run().all().forEach((finding, evidence) -> {
                    System.out.println("seed " + seed + ": " + finding + ": " + evidence);
                    seedsByFinding
                            .computeIfAbsent(finding, _ -> new ArrayList<>())
                            .add(seed);
                });
                if (count == 1) {
                    System.out.println(sequence.transcript());
                }
            }
        }
        System.out.println("releases: " + coverage.counted());

        assertThat(seedsByFinding)
                .as("failing seeds, each prints its transcript with -Dsimulation.seed=N")
                .isEmpty();
        if (count >= SEEDS / SHARE) {
            assertThat(coverage.counted())
                    .containsKeys("CRASH", "OUT_OF_MEMORY", "BAD_HEALTH_CHECK", "MISSING_IMAGE", "PORT_TYPO")
                    .containsKeys("LOOPBACK_LISTENER", "FAILED_MIGRATION", "IMPOSSIBLE_CONSTRAINT")
                    .containsKeys("STOP_FIRST", "START_FIRST", "GLOBAL", "JOB")
                    .containsKeys("exit code 0", "exit code 3", "exit code 4", "requested rollback")
                    .containsKeys("cause in history", "log advised", "total", "total compared with a plan");
        }
    }
}
