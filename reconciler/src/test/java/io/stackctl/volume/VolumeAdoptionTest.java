package io.stackctl.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.plan.Deploys;
import io.stackctl.plan.Specs;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Volumes that the engines have and the cluster does not know, on three nodes. */
class VolumeAdoptionTest {
    private List<String> lastReported = List.of();

    @Test
    void aNodeThatDoesNotRespondHoldsUpOnlyAVolumeThatNoOtherNodeHas() {
        assertThat(adopt(Map.of(Namespace.LABEL, "a"), Map.of()))
                .isEqualTo(
                        new VolumeAdoption(
                                List.of(),
                                List.of(
                                        "volume rows starts empty; if it is not new, it may have its data on n2, which did not respond"),
                                List.of(),
                                List.of(
                                        "volume rows was not found, but may have its data on n2, which did not respond; run the command again once the node responds or is down,"
                                                + " or start with an empty volume: run `docker volume create rows` on another node")));
        for (var found : List.of(EngineVolumeState.DATA, EngineVolumeState.EMPTY)) {
            assertThat(adopt(Map.of(Namespace.LABEL, "a"), Map.of("rows", found))
                            .unsearched())
                    .isEmpty();
        }
        assertThat(adopt(Map.of(), Map.of()).refusals())
                .singleElement()
                .asString()
                .contains("external volume rows was not found, but may have its data on n2");
        assertThat(adopt(Map.of(), Map.of("rows", EngineVolumeState.DATA)).changes())
                .containsExactly(new Change.PutVolume(
                        LocalVolume.named("rows").with(new NodeId("n1"), LocalVolume.Copy.CURRENT)));
    }

    @Test
    void aDeadNodeDoesNotHoldUpANewVolume() {
        var adoption = adopt(Map.of(Namespace.LABEL, "a"), Map.of(), Node.State.DOWN);
        assertThat(adoption.unsearched()).isEmpty();
        assertThat(adoption.refusals()).isEmpty();
        assertThat(adoption.notes()).singleElement().asString().contains("starts empty");
    }

    @Test
    void aVolumeThatOnlyADeadNodeHasIsNotStartedEmptyUntilAnotherNodeHasOne() {
        var stack = Map.of(Namespace.LABEL, "a");
        lastReported = List.of("rows");

        assertThat(adopt(stack, Map.of(), Node.State.DOWN).refusals())
                .singleElement()
                .asString()
                .contains("volume rows exists only on n2", "docker volume create rows");
        for (var found : List.of(EngineVolumeState.DATA, EngineVolumeState.EMPTY)) {
            assertThat(adopt(stack, Map.of("rows", found), Node.State.DOWN).refusals())
                    .isEmpty();
        }
        // The search waits for a node that is not marked down.
        assertThat(adopt(stack, Map.of()).unsearched()).hasSize(1);

        lastReported = List.of("other");
        assertThat(adopt(stack, Map.of(), Node.State.DOWN).refusals()).isEmpty();
    }

    @Test
    void aVolumeOnSharedStorageGetsNoLocation() {
        assertThat(adopt(Map.of(), Map.of("rows", EngineVolumeState.SHARED)))
                .isEqualTo(new VolumeAdoption(List.of(), List.of(), List.of(), List.of()));
    }

    /** Node n0 has no volumes, and n2 does not respond. */
    private VolumeAdoption adopt(Map<String, String> labels, Map<String, EngineVolumeState> onSecondNode) {
        return adopt(labels, onSecondNode, Node.State.READY);
    }

    private VolumeAdoption adopt(
            Map<String, String> labels, Map<String, EngineVolumeState> onSecondNode, Node.State silent) {
        var found = new TreeMap<NodeId, SortedMap<String, EngineVolumeState>>();
        found.put(new NodeId("n0"), new TreeMap<>());
        found.put(new NodeId("n1"), new TreeMap<>(onSecondNode));
        var cluster = new Deploys("n0", "n1", "n2");
        Node third = Deploys.node("n2").with(new Node.NodeStatus(silent, "", ""), Instant.EPOCH);
        cluster.change(
                new Change.PutNode(third.with(third.description().withUnrecordedVolumes(lastReported), Instant.EPOCH)));
        var spec = Specs.labels(Specs.service("db"), Namespace.LABEL, "a").withMode(new Mode.Replicated(1));
        var mount = new MountSpec.Volume(
                Optional.of("rows"), "/data", false, false, Optional.empty(), new TreeMap<>(labels), Optional.empty());
        return VolumeAdoption.of(
                cluster.state(),
                List.of(spec.withContainer(spec.container().withMounts(List.of(mount)))),
                new VolumeAdoption.NodeVolumeReports(found));
    }
}
