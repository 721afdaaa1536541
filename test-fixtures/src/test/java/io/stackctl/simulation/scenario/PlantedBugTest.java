package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.PlantedBug;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.operator.EditScenario;
import io.stackctl.simulation.operator.EditScript;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Validates the simulation by checking that it detects known bugs. */
@Tag("simulation")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class PlantedBugTest {
    private static final int SEEDS = 2_000;

    @Test
    void nothingIsFoundWithoutABug() {
        assertThat(LongStream.range(0, 100).filter(seed -> fails(seed, PlantedBug.NONE)))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NONE", "FAILURES_IGNORED", "UNPLACED_SLOT_AWAITED"})
    void isFound(PlantedBug bug) {
        var found = firstFailing(bug);
        System.out.println(bug + " is found by seed " + found);
        assertThat(found).as("the first of %s seeds that finds %s", SEEDS, bug).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "PARALLELISM_OFF_BY_ONE, slots are down for their replacement at once",
        "FAILURES_IGNORED, is stopped while",
        "MONITOR_CUT_SHORT, the deploy succeeds before slot",
        "START_FIRST_STOPS_FIRST, stops first",
        "UNPLACED_SLOT_AWAITED, the rollout has waited only for a slot without a node"
    })
    void isFoundByItsRolloutInvariant(PlantedBug bug, String violation) {
        assertThat(LongStream.range(0, SEEDS)
                        .mapToObj(seed -> catchThrowable(
                                () -> EditScenario.run(seed, EditScript.of(seed), new Coverage(), Optional.of(bug))))
                        .filter(thrown -> thrown instanceof Violation
                                && String.valueOf(thrown.getMessage()).contains(violation))
                        .findFirst())
                .isPresent();
    }

    private static OptionalLong firstFailing(PlantedBug bug) {
        return LongStream.range(0, SEEDS).filter(seed -> fails(seed, bug)).findFirst();
    }

    private static boolean fails(long seed, PlantedBug bug) {
        try {
            Scenario.run(seed, new Coverage(), Optional.of(bug));
            Scenario.updates(seed, new Coverage(), Optional.of(bug));
            return false;
        } catch (Violation e) {
            var message = String.valueOf(e.getMessage());
            System.out.println(bug + ": " + message.substring(0, Math.min(300, message.length())));
            return true;
        }
    }
}
