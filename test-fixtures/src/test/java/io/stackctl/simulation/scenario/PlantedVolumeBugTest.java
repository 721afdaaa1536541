package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DataStays;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.OneWriter;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.operator.DataLedger;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.OperatorScript;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.TaskTimings;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The invariants about data find a reconciler or a planner that lacks one of the rules. */
@Tag("simulation")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class PlantedVolumeBugTest {
    private static final int SEEDS = 2_000;

    @Test
    void aReconcilerThatIgnoresLocationsIsFound() {
        assertThat(isFound(PlantedVolumeBugTest::withoutMounts)).isTrue();
    }

    @Test
    void aReconcilerThatAlwaysFailsOverIsFound() {
        assertThat(isFound(state ->
                        state.with(new Change.PutSettings(state.settings().waitingForVolumes(false)))))
                .isTrue();
    }

    @Test
    void aReconcilerThatStartsASuccessorBesideTheDepartingWriterIsFound() {
        assertThat(isFound(
                        OneWriter.class,
                        "two writers",
                        scenario -> scenario.world.leader.sees = PlantedVolumeBugTest::withoutMounts))
                .isTrue();
    }

    @Test
    void aPlanThatNamesNoLossIsFound() {
        assertThat(isFound(
                        DataLedger.class,
                        "no plan said so",
                        scenario -> scenario.operator.ledger.readsAnnouncements = false))
                .isTrue();
    }

    @Test
    void aReconcilerThatDoesNotTrackAnonymousVolumesIsFound() {
        assertThat(isFound(
                        DataLedger.class,
                        "path=/anonymous/",
                        scenario -> scenario.world.leader.sees =
                                state -> withSpecs(state, spec -> AnonymousVolumes.withGeneration(spec, 0, List.of()))))
                .isTrue();
    }

    @Test
    void aPlannerThatIgnoresAnExistingVolumeIsFound() {
        assertThat(isFound(
                        DataStays.class,
                        "ignores the existing volume",
                        scenario -> scenario.world.invariants.add(new Invariant() {
                            @Override
                            public void afterStep(World world) {
                                world.agents.values().forEach(agent -> agent.volumes.foreign.clear());
                            }
                        })))
                .isTrue();
    }

    @Test
    void aFailoverThatDoesNotWaitForTheLeaseIsFound() {
        var steps = new ReleaseSteps(OperatorScenario.ofNodes(3));
        steps.deploy("db good:1 replicas=1 volume=data standby=failover=auto;wait=0s");
        steps.world.leader.sees = state -> withSpecs(state, spec -> {
            var labels = new TreeMap<>(spec.labels());
            labels.put(StandbyPolicy.LABEL + "/data", "failover=auto;wait=0s;lease=false");
            return spec.withLabels(labels)
                    .withTimings(new TaskTimings(
                            spec.timings().drain(), spec.timings().progressDeadline()));
        });
        steps.accepted(new OperatorCommand.VolumeNodeDown("a_data", false, 60));

        assertThatThrownBy(steps.scenario::comesToRest).hasMessageContaining("still writes the old copy");
    }

    private static ClusterState withSpecs(ClusterState state, UnaryOperator<ServiceSpec> change) {
        return state.with(state.specs()
                .keys()
                .<Change>map(key -> new Change.PutSpec(key, change.apply(state.spec(key))))
                .toList());
    }

    private static ClusterState withoutMounts(ClusterState state) {
        return withSpecs(state, spec -> spec.withContainer(spec.container().withMounts(List.of())));
    }

    private static boolean isFound(UnaryOperator<ClusterState> bug) {
        return isFound(DataStays.class, "starts without its data", scenario -> scenario.world.leader.sees = bug);
    }

    private static boolean isFound(Class<? extends Invariant> finder, String message, Consumer<OperatorScenario> bug) {
        return LongStream.range(0, SEEDS).anyMatch(seed -> {
            var scenario = OperatorScenario.ofNodes(3);
            scenario.world.invariants.removeIf(invariant -> !finder.isInstance(invariant));
            bug.accept(scenario);
            try {
                OperatorScript.of(seed).forEach(scenario.operator::run);
                return false;
            } catch (Violation violation) {
                return String.valueOf(violation.getMessage()).contains(message);
            }
        });
    }
}
