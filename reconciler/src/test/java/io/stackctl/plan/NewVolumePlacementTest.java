package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.rollout.ExclusiveResources;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A bound directory becomes a volume while its services already have data on their nodes. */
class NewVolumePlacementTest {
    private static final MountSpec CONF = volume("conf", Map.of(ArchiveConfigs.SOURCE_LABEL, "./conf"));

    private final Deploys deploys = new Deploys();

    @BeforeEach
    void addNodes() {
        deploys.change(new Change.PutNode(Deploys.node("node-a")));
        deploys.change(new Change.PutNode(Deploys.node("node-b")));
    }

    @Test
    void theDeployIsRefusedWhileTheNodeOfACopyIsExcluded() {
        runWithCopy();
        var elsewhere = Specs.constrained(service("web", CONF), "node.hostname==node-b");

        assertThat(deploys.refused(withArchive(elsewhere, ArchiveConfigs.SYNCED)))
                .singleElement()
                .asString()
                .contains("node-a", "has the data that tasks wrote");
    }

    @Test
    void theTaskWaitsWhileTheNodeOfACopyIsPaused() {
        runWithCopy();
        deploys.deploy(synced());
        deploys.change(new Change.PutNode(Deploys.node("node-a").with(Node.Availability.PAUSE, Deploys.NOW)));

        var state = deploys.state();
        var key = state.services().values().findFirst().orElseThrow().spec();
        assertThat(new VolumeScheduler(state).place(state, NodeLoads.of(state, Deploys.NOW), key, new Slot.Replica(1)))
                .isInstanceOfSatisfying(
                        VolumeScheduler.Decision.Waiting.class,
                        waiting -> assertThat(waiting.waitReason().text())
                                .contains("node node-a has the data that tasks wrote"));
    }

    @Test
    void aNewVolumeCannotJoinServicesWhoseDataIsOnDifferentNodes() {
        var a = volume("a", Map.of());
        var b = volume("b", Map.of());
        deploys.deploy(Specs.stack("demo", service("a", a), service("b", b)));
        var joined = Specs.stack("demo", service("a", a, CONF), service("b", b, CONF));
        locate("a", "node-a");
        locate("b", "node-b");

        assertThat(deploys.refused(joined))
                .singleElement()
                .asString()
                .contains("new volume conf", "`:ro` or `x-bind: upload`", "stackctl volume move b NODE");

        locate("b", "node-a");
        assertThat(deploys.deploy(joined).isEmpty()).isFalse();
    }

    @Test
    void replacingCopiesOnSeveralNodesIsAHazardOnce() {
        runWithCopy();
        assertThat(deploys.accepted(synced(), Deploys.PLAIN).hazards()).isEmpty();
        var two = new Mode.Replicated(2);
        deploys.deploy(withArchive(service("web").withMode(two), ArchiveConfigs.WRITABLE));
        deploys.settle();
        ServiceSpec web = service("web", CONF).withMode(two);

        assertThat(HazardText.tokens(
                        deploys.deploy(withArchive(web, ArchiveConfigs.SYNCED)).hazards()))
                .contains("detach:demo_web:/conf");

        ServiceSpec retry = web.withContainer(web.container().withImage("web:2"));
        assertThat(HazardText.tokens(deploys.deploy(withArchive(retry, ArchiveConfigs.SYNCED))
                        .hazards()))
                .doesNotContain("detach:demo_web:/conf");
    }

    @Test
    void aFileThatSpreadsReplacesCopiesOnTheirNodesWithoutAHazard() {
        ServiceSpec web = service("web").withMode(new Mode.Replicated(2));
        deploys.deploy(withArchive(web, ArchiveConfigs.WRITABLE));
        deploys.settle();
        ServiceSpec kept = Specs.withSpreadingFile(web);

        assertThat(deploys.accepted(withArchive(kept, ArchiveConfigs.SYNCED), Deploys.PLAIN)
                        .hazards())
                .isEmpty();
        assertThat(ExclusiveResources.of(kept)).isEmpty();
        var volumes = new VolumeScheduler(deploys.state());
        assertThat(volumes.onlyNode(deploys.state(), kept, new Slot.Replica(1))).contains(new NodeId("node-a"));
        assertThat(volumes.onlyNode(deploys.state(), kept, new Slot.Replica(2))).contains(new NodeId("node-b"));
    }

    private void locate(String name, String node) {
        var id = new NodeId(node);
        deploys.change(new Change.PutVolume(LocalVolume.named(name)
                .with(id, LocalVolume.Copy.CURRENT)
                .with(new LocalVolume.Claim("demo_" + name, 1), id)));
    }

    private void runWithCopy() {
        deploys.deploy(withArchive(service("web"), ArchiveConfigs.WRITABLE));
        deploys.settle();
    }

    private static StackSpec synced() {
        return withArchive(service("web", CONF), ArchiveConfigs.SYNCED);
    }

    private static StackSpec withArchive(ServiceSpec spec, int mode) {
        var driver = Optional.of(ArchiveConfigs.DRIVER);
        var config = new ConfigSpec(
                "files", Immutable.emptyMap(), Optional.of(new ContentVersion("v1").templated(driver)), driver);
        var reference = new FileReference("files", Optional.empty(), "/conf", "0", "0", mode);
        var service = spec.withContainer(spec.container().withFiles(List.of(), List.of(reference)));
        return Specs.with(Specs.stack("demo", service), List.of(), List.of(config));
    }

    private static ServiceSpec service(String name, MountSpec... mounts) {
        return Specs.mounts(Specs.service("demo_" + name).withMode(new Mode.Replicated(1)), mounts);
    }

    private static MountSpec volume(String name, Map<String, String> labels) {
        return new MountSpec.Volume(
                Optional.of(name),
                "/" + name,
                false,
                false,
                Optional.empty(),
                Immutable.sorted(labels),
                Optional.empty());
    }
}
