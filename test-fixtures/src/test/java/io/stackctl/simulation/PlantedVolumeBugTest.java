package io.stackctl.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link DataStays} finds a reconciler that separates tasks from their data. */
@Tag("simulation")
class PlantedVolumeBugTest {
    private static final int SEEDS = 2_000;

    @Test
    void aReconcilerThatIgnoresLocationsIsFound() {
        assertThat(isFound(state ->
                        state.with(new Change.PutSettings(state.settings().withFormat(5)))))
                .isTrue();
    }

    @Test
    void aReconcilerThatAlwaysFailsOverIsFound() {
        assertThat(isFound(state ->
                        state.with(new Change.PutSettings(state.settings().waitingForVolumes(false)))))
                .isTrue();
    }

    private static boolean isFound(UnaryOperator<ClusterState> bug) {
        return LongStream.range(0, SEEDS).anyMatch(seed -> {
            var scenario = OperatorScenario.ofNodes(3);
            scenario.world.invariants.removeIf(invariant -> !(invariant instanceof DataStays));
            scenario.world.leader.sees = bug;
            try {
                OperatorScript.of(seed).forEach(scenario.operator::run);
                return false;
            } catch (Violation violation) {
                return String.valueOf(violation.getMessage()).contains("starts without its data");
            }
        });
    }
}
