package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.Samples;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces c, one of three managers, whose host has been reinstalled. */
class ReplacementTest {
    private FakeHosts hosts;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        hosts = new FakeHosts(directory);
        hosts.setup().create("prod", SshSessions.parse(List.of("a", "b", "c")));
        hosts.nodes.put(
                "c", node("c").with(Map.of("disk", "ssd"), Instant.EPOCH).with(Node.Availability.PAUSE, Instant.EPOCH));
        hosts.reinstall("c");
        hosts.changes.clear();
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private Node node(String id) {
        return Objects.requireNonNull(hosts.nodes.get(id));
    }

    private void assertReplacedBy(String name) {
        assertThat(hosts.nodes).containsOnlyKeys("a", "b", name);
        assertThat(node(name).role()).isEqualTo(Node.Role.MANAGER);
        assertThat(node(name).availability()).isEqualTo(Node.Availability.PAUSE);
        assertThat(node(name).labels())
                .containsEntry("disk", "ssd")
                .containsEntry("stackctl.ssh", "ssh://" + name)
                .doesNotContainKey("stackctl.replaced-manager");
    }

    private void assertRefused(String name, String replaced, String... messages) {
        assertThatThrownBy(() -> hosts.add(name, replaced)).hasMessageContainingAll(messages);
        assertThat(hosts.changes).isEmpty();
        assertThat(node("old-c").role()).isEqualTo(Node.Role.MANAGER);
    }

    @Test
    void aReinstalledHostTakesOverOnceThePlanIsConfirmed() throws Exception {
        hosts.approval.yes = false;
        assertRefused("c", "", "not confirmed");
        hosts.approval.yes = true;
        assertThat(hosts.add("c", "")).contains("replace node c (old-c)", "become a manager", "disk=ssd");
        assertReplacedBy("c");
    }

    @Test
    void theOldManagerLeavesTheQuorumFirstAndARepeatedRunRemembersItsRole() throws Exception {
        hosts.host("c").joinFails = true;
        assertThatThrownBy(() -> hosts.add("c", "")).hasMessageContaining("same command again");
        assertThat(node("old-c").role()).isEqualTo(Node.Role.WORKER);
        hosts.host("c").joinFails = false;
        hosts.add("c", "");
        assertReplacedBy("c");
    }

    @Test
    void aHostWithOnlyTheSameNameReplacesTheNodeOnlyOnRequest() throws Exception {
        hosts.host("d").facts = "hostname=c";
        hosts.approval.dryRun = true;
        assertThat(hosts.add("d", ""))
                .contains("become a worker", "node add --interface eth1 --replace old-c ssh://d")
                .doesNotContain("removed");
        hosts.approval.dryRun = false;
        hosts.add("d", "old-c");
        hosts.add("d", "old-c");
        assertReplacedBy("d");
    }

    @Test
    void anotherHostAtAManagersAddressIsRefused() {
        hosts.host("d").addresses = hosts.host("c").addresses;
        assertRefused("d", "", "has the address of node c", "--replace old-c");
    }

    @Test
    void onlyANodeThatIsAndStaysDownIsReplaced() {
        assertRefused("d", "b", "not down");
        assertRefused("d", "typo", "node typo not found");
        hosts.host("d").afterInstallation = () -> hosts.setState("old-c", Node.State.READY);
        assertThatThrownBy(() -> hosts.add("d", "c")).hasMessageContaining("no longer down");
        assertThat(node("old-c").role()).isEqualTo(Node.Role.MANAGER);
    }

    @Test
    void theOldNodesContainersMustBeRemovedFirst() {
        hosts.host("c").facts = "containers=old-c";
        assertRefused("c", "", "label=io.stackctl.node=old-c");
    }

    private void addVolume(String name, String... nodes) {
        var volume = hosts.volumes.addVolumesBuilder().setName(name);
        for (var node : nodes) {
            volume.addCopiesBuilder().setNodeId(node).setStatus("current");
        }
    }

    @Test
    void eachVolumeOfTheOldNodeIsListedWithItsRemedy() throws Exception {
        addVolume("copied", "old-c");
        hosts.volumes
                .getVolumesBuilder(0)
                .getStandbyBuilder()
                .setState("ready")
                .setNodeId("a")
                .setDataAtMillis(1);
        addVolume("idle", "old-c");
        hosts.volumes
                .getVolumesBuilder(1)
                .getStandbyBuilder()
                .setState("unused")
                .setNodeId("a")
                .setDataAtMillis(1);
        addVolume("lost", "old-c");
        addVolume("shards", "a", "old-c");
        addVolume("kept", "old-c");
        addVolume("elsewhere", "a");
        hosts.host("c").facts = "volume=kept";
        assertThat(hosts.add("c", ""))
                .contains(
                        "volume promote copied",
                        "volume promote idle",
                        "backup restore lost",
                        "backup restore --from old-c shards",
                        "volume move --use-existing --from old-c kept c")
                .doesNotContain("elsewhere");
    }

    private static Samples.ServiceBuilder database() {
        return Samples.service("db")
                .mounts(new MountSpec.Volume(
                        Optional.of("demo_data"),
                        "/data",
                        false,
                        false,
                        Optional.empty(),
                        new TreeMap<>(),
                        Optional.empty()));
    }

    @Test
    void aGlobalServiceMustBeStoppedSoThatItDoesNotStartEmpty() throws Exception {
        hosts.services.add(database().mode(new Mode.Global()).build());
        assertRefused("c", "", "without the data of volume demo_data", "stackctl stop demo_db");
        hosts.services.set(0, database().mode(new Mode.Global()).stopped().build());
        hosts.add("c", "");
        assertReplacedBy("c");
    }

    @Test
    void withVolumeFailoverAnEmptyVolumeMustBeAccepted() throws Exception {
        addVolume("demo_data", "old-c");
        hosts.services.add(database().build());
        hosts.volumeFailover = true;
        assertRefused("c", "old-c", "--allow-empty-volumes");
        hosts.replace.allowEmptyVolumes = true;
        hosts.add("c", "old-c");
        assertReplacedBy("c");
    }
}
