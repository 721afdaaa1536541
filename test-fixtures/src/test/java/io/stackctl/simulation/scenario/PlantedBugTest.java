package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.PlantedBug;
import io.stackctl.simulation.invariant.Violation;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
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
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void isFound(PlantedBug bug) {
        var found = firstFailing(bug);
        System.out.println(bug + " is found by seed " + found);
        assertThat(found).as("the first of %s seeds that finds %s", SEEDS, bug).isPresent();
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
