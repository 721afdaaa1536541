package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.operator.StorageScenario;
import io.stackctl.simulation.operator.StorageScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** A random operator releases, moves and loses a service whose programs write files. It takes the same properties as {@link SimulationTest}. */
@Tag("simulation")
@Tag("seeded")
class StorageOperatorTest {
    private static final int SEEDS = 250;

    @TempDir
    private static Path project;

    @BeforeAll
    static void createProject() throws IOException {
        Files.writeString(project.resolve("settings"), "original");
        Files.writeString(Files.createDirectory(project.resolve("site")).resolve("index"), "original");
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/operator-scripts/storage.csv", delimiter = '|')
    void sequencesThatOnceFailedKeepTheData(String name, long seed, String commands) {
        assertThatNoException().as(name).isThrownBy(() -> run(seed, List.of(commands.split(";", -1)), new Coverage()));
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void replicasFindWhatTheyWrote() {
        Coverage coverage = new ScriptRunner<String>(StorageScript::of, StorageOperatorTest::run)
                .assertAllPass(Seeds.selected(SEEDS));

        if (Seeds.selected(SEEDS).count() >= SEEDS) {
            assertThat(coverage.counted())
                    .containsKeys("write seen", "write left behind", "rollback checked", "detach checked")
                    .containsKeys("drain checked", "unwritten move checked", "given-up move checked");
        }
    }

    @Test
    void aReconcilerThatLeavesDataBehindIsFound() {
        var scenario = new StorageScenario(1, new Coverage(), project);
        scenario.world.leader.sees =
                state -> state.with(new Change.PutSettings(state.settings().waitingForVolumes(false)));

        assertThatThrownBy(
                        () -> scenario.run(List.of("mount host", "release good at_stop", "rest", "drain own", "rest")))
                .hasMessageContaining("without what");
    }

    private static void run(long seed, List<String> script, Coverage coverage) {
        new StorageScenario(seed, coverage, project).run(script);
    }
}
