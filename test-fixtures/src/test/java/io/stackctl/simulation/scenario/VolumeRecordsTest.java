package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cli.progress.ServiceHealth;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import io.stackctl.volume.VolumeCondition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Volumes about which the engines and the cluster's records disagree, on three nodes. */
class VolumeRecordsTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @Test
    void aNodeThatDoesNotRespondHoldsUpOnlyAnExternalVolumeThatNoOtherNodeHas() {
        assertThat(adopt(Map.of(Namespace.LABEL, "a"), Map.of()))
                .isEqualTo(new VolumeAdoption(
                        List.of(),
                        List.of(
                                "volume rows starts empty; if it is not new, it may have its data on n2, which did not respond"),
                        List.of()));
        assertThat(adopt(Map.of(), Map.of()).refusals())
                .singleElement()
                .asString()
                .contains("external volume rows was not found, but may have its data on n2");
        assertThat(adopt(Map.of(), Map.of("rows", EngineVolumeState.DATA)).changes())
                .containsExactly(new Change.PutVolume(
                        LocalVolume.named("rows").with(new NodeId("n1"), LocalVolume.Copy.CURRENT)));
    }

    @Test
    void aVolumeOnSharedStorageGetsNoLocation() {
        assertThat(adopt(Map.of(), Map.of("rows", EngineVolumeState.SHARED)))
                .isEqualTo(new VolumeAdoption(List.of(), List.of(), List.of()));
    }

    @Test
    void theDashboardExplainsAReplacedVolumeUntilTheOriginalIsBack() {
        steps.world.agents.values().forEach(agent -> agent.volumes.lost.put("a_data", VolumeCondition.REPLACED));
        steps.begin("db good:1 replicas=1 volume=data");
        steps.accepted(new OperatorCommand.Wait(10_000));
        assertThat(health().level()).isEqualTo(ServiceHealth.Level.FAILED);
        assertThat(health().reason()).contains("volume a_data was deleted and created again", "stackctl volume import");

        steps.world.agents.values().forEach(agent -> agent.volumes.lost.clear());
        steps.scenario.comesToRest();
        assertThat(health().level()).isEqualTo(ServiceHealth.Level.OK);
    }

    private ServiceHealth health() {
        var status = StatusReader.read(StatusWriter.stack(steps.world.state, "a"));
        return ServiceHealth.of(status.services().getFirst(), status.nodes(), status.at());
    }

    /** Node n0 has no volumes, and n2 does not respond. */
    private VolumeAdoption adopt(Map<String, String> labels, Map<String, EngineVolumeState> onSecondNode) {
        var found = new TreeMap<NodeId, SortedMap<String, EngineVolumeState>>();
        found.put(new NodeId("n0"), new TreeMap<>());
        found.put(new NodeId("n1"), new TreeMap<>(onSecondNode));
        var spec =
                ReleaseSteps.file("a", "db good:1 replicas=1").spec().services().getFirst();
        var mount = new MountSpec.Volume(
                Optional.of("rows"), "/data", false, false, Optional.empty(), new TreeMap<>(labels), Optional.empty());
        return VolumeAdoption.of(
                steps.world.state,
                List.of(spec.withContainer(spec.container().withMounts(List.of(mount)))),
                new VolumeAdoption.NodeVolumeReports(found));
    }
}
