package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.operator.EditCommand;
import io.stackctl.simulation.operator.EditScenario;
import io.stackctl.simulation.operator.EditScript;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** A random operator edits any field of a service while nodes change and break. It takes the same properties as {@link SimulationTest}. */
@Tag("simulation")
@Tag("seeded")
class EditOperatorTest {
    private static final int SEEDS = 4_000;

    /** These scripts simulate many minutes, so the requested number of seeds is divided by this. */
    private static final int SHARE = 4;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/operator-scripts/edits.csv", delimiter = '|')
    void sequencesThatOnceFailedAreSafe(String name, long seed, String commands) {
        List<EditCommand> script =
                Stream.of(commands.split(";", -1)).map(EditCommand::parse).toList();

        assertThatNoException().as(name).isThrownBy(() -> EditScenario.run(seed, script, new Coverage()));
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void everyChangeIsASafeRollout() {
        long count = Math.ceilDiv(Seeds.selected(SEEDS).count(), SHARE);
        Coverage coverage = new ScriptRunner<EditCommand>(EditScript::of, EditScenario::run)
                .assertAllPass(Seeds.selected(SEEDS).limit(count));

        if (count >= 1_000) {
            assertThat(coverage.counted())
                    .containsKeys("exit Converged", "exit Failed", "exit RolledBack")
                    .containsKeys("stop checked", "start-first checked", "unplaced slot checked")
                    .containsKeys("completed run checked", "degraded checked", "exit Canary", "volume moved");
        }
    }
}
