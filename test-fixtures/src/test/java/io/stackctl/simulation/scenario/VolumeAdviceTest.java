package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.deploy;
import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.operator.ObedientOperator;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import org.junit.jupiter.api.Test;

/** The advice about a volume that has a copy on each of two nodes. */
class VolumeAdviceTest {
    private static final String TWO_REPLICAS = "web good:1 replicas=2 volume=data";
    private static final NodeId FIRST = new NodeId("n0");
    private static final NodeId SECOND = new NodeId("n1");

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
    private final ObedientOperator user = new ObedientOperator(steps.world, steps.scenario.operator);

    @Test
    void aSplitVolumeIsUnitedByTheCommandThatTheRefusalNames() {
        steps.deploy(TWO_REPLICAS);
        String together = TWO_REPLICAS + " node=n1";
        String refusal = steps.refused(deploy(file("a", together), 0));

        assertThat(refusal).contains("`stackctl volume move --use-existing --from n0 a_data n1`");
        assertThat(user.follow(refusal)).isTrue();

        assertThat(steps.deploy(together)).isInstanceOf(Verdict.Converged.class);
        assertThat(volume().copies()).containsEntry(FIRST, LocalVolume.Copy.RETIRED);
        assertThat(volume().claimsOn(SECOND)).hasSize(2);
    }

    @Test
    void aMoveDoesNotOverwriteTheCopyOfAnotherReplica() {
        steps.deploy(TWO_REPLICAS);

        assertThat(VolumeOperations.beginMove(steps.world.state, "a_data", FIRST, SECOND, "id", steps.world.now))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason())
                                .contains("has its own copy", "--use-existing --from n0 a_data n1")
                                .doesNotContain("--replace"));
    }

    @Test
    void aDrainSuggestsNoMoveIfEveryOtherNodeHasItsOwnCopy() {
        steps.deploy(TWO_REPLICAS);
        steps.accepted(new OperatorCommand.Drain(0, true));
        steps.accepted(new OperatorCommand.Wait(5_000));

        assertThat(steps.world.tasks().stream().flatMap(task -> task.volumeWait().stream()))
                .singleElement()
                .asString()
                .contains("node update --availability active n0")
                .doesNotContain("volume move");
    }

    @Test
    void theSpareCopyAfterAScaleDownCanBeRemovedWithoutRemovingTheService() {
        steps.deploy(TWO_REPLICAS);
        steps.deploy("web good:1 replicas=1 volume=data");
        steps.scenario.comesToRest();
        NodeId used = volume().claims().get(new LocalVolume.Claim("a_web", 1)).orElseThrow();
        NodeId spare = used.equals(FIRST) ? SECOND : FIRST;

        assertThat(VolumeOperations.inUse(steps.world.state, "a_data", used).orElseThrow())
                .endsWith("remove the service first");
        assertThat(user.follow(VolumeOperations.inUse(steps.world.state, "a_data", spare)
                        .orElseThrow()))
                .isTrue();
        assertThat(VolumeOperations.inUse(steps.world.state, "a_data", spare)).isEmpty();
    }

    private LocalVolume volume() {
        return steps.world.state.volumes().get("a_data").orElseThrow();
    }
}
