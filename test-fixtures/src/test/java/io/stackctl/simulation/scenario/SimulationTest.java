package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Fault;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates thousands of clusters, each generated from a seed. {@code -Dsimulation.seeds=N} sets the number of seeds,
 * {@code -Dsimulation.first=N} sets the first seed, and {@code -Dsimulation.seed=N} runs a single seed.
 */
@Tag("simulation")
@Tag("seeded")
@Order(1) // It is the longest class, and its code is compiled worse after the others have run.
@Timeout(value = 4, unit = TimeUnit.HOURS)
class SimulationTest {
    private static final int SEEDS = 20_000;
    private static final int SHOWN = 10;

    @Test
    void whateverHappensEveryPromiseHolds() {
        var coverage = new Coverage();
        var failures = new ConcurrentSkipListMap<Long, Throwable>();
        Seeds.runAll(Seeds.selected(SEEDS), seed -> {
            try {
                Scenario.run(seed, coverage, Optional.empty());
                if (seed % 2 == 0) {
                    Scenario.updates(seed, coverage, Optional.empty());
                }
            } catch (RuntimeException e) {
                failures.put(seed, e);
            }
        });
        System.out.println("faults met: " + coverage);
        report(failures);
        assertThat(failures.keySet())
                .as("failing seeds, each replays with -Dsimulation.seed=N")
                .isEmpty();
        long seedCount = Seeds.selected(SEEDS).count();
        if (seedCount >= 1_000) {
            // The rarest fault occurs about six times in 1,000 seeds.
            long expected = Math.min(20, seedCount / 500);
            for (var fault : Fault.values()) {
                assertThat(coverage.of(fault)).as("occurrences of %s", fault).isGreaterThan(expected);
            }
        }
    }

    @Test
    void theSameSeedGivesTheSameHistory() {
        LongStream.range(0, 40).forEach(seed -> {
            assertThat(Scenario.run(seed, new Coverage(), Optional.empty()).history)
                    .as("history of seed %s", seed)
                    .isEqualTo(Scenario.run(seed, new Coverage(), Optional.empty()).history);
            assertThat(Scenario.updates(seed, new Coverage(), Optional.empty()).history)
                    .as("history of the updates of seed %s", seed)
                    .isEqualTo(Scenario.updates(seed, new Coverage(), Optional.empty()).history);
        });
    }

    private static void report(ConcurrentSkipListMap<Long, Throwable> failures) {
        var kinds = new TreeMap<String, Integer>();
        failures.forEach((seed, e) -> {
            int count = kinds.merge(e.getClass().getSimpleName() + where(e), 1, Integer::sum);
            if (count <= 1 && kinds.size() <= SHOWN) {
                System.out.println("seed " + seed + ": " + e);
                Stream.of(e.getStackTrace()).limit(12).forEach(frame -> System.out.println("    at " + frame));
            }
        });
        System.out.println(failures.size() + " failing seeds by kind: " + kinds);
    }

    private static String where(Throwable e) {
        for (var frame : e.getStackTrace()) {
            if (!frame.getMethodName().equals("unless")) {
                return " in " + frame.getFileName() + ":" + frame.getLineNumber();
            }
        }
        return "";
    }
}
