package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.StandbyState;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.wire.HostLabels;
import io.stackctl.wire.SettingsCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestoredStateTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
    private static final NodeId ASKED = new NodeId("m1");

    private static Node node(String id, Node.Role role) {
        return NodeBuilder.node(id, 1L << 30, NOW).with(role, NOW);
    }

    private static ClusterState backup() {
        return ClusterState.EMPTY
                .with(List.of(
                        new Change.PutNode(node("m1", Node.Role.MANAGER)),
                        new Change.PutNode(node("m2", Node.Role.MANAGER)),
                        new Change.PutNode(node("w1", Node.Role.WORKER))))
                .restoredAs(new Revision(42), NOW);
    }

    private static RestoredState restored(Optional<String> wanted) throws Exception {
        return RestoredState.of(backup(), wanted, ASKED, "192.0.2.9:2377", NOW.plusSeconds(60));
    }

    @Test
    void theManagerThatWasQueriedIsThereAgainOnANewDiskAtItsNewAddress() throws Exception {
        var restored = restored(Optional.empty());
        assertThat(restored.self().id()).isEqualTo(ASKED);
        assertThat(restored.self().incarnation())
                .isEqualTo(node("m1", Node.Role.MANAGER).incarnation() + 1);
        assertThat(restored.self().status().address()).isEqualTo("192.0.2.9:2377");
        assertThat(restored.state().nodes().get(ASKED)).contains(restored.self());
    }

    @Test
    void anotherHostDoesNotInheritTheAddressesThatClientsFailOverTo() throws Exception {
        var labels = new TreeMap<>(Map.of(HostLabels.SSH, "ssh://a", HostLabels.ADDRESS, "a.example", "disk", "ssd"));
        var saved = restored(Optional.empty()).self();
        var manager = new Node(
                ASKED, 1, saved.role(), saved.availability(), labels, saved.description(), saved.status(), NOW, NOW);
        var backup = backup().with(new Change.PutNode(manager));

        var sameAddress =
                RestoredState.of(backup, Optional.empty(), ASKED, saved.status().address(), NOW);
        var otherAddress = RestoredState.of(backup, Optional.empty(), ASKED, "192.0.2.10:2377", NOW);
        var newHost = sameAddress.onNewHost(manager, new NodeId("new"), _ -> false, NOW);

        assertThat(sameAddress.self().labels()).isEqualTo(labels);
        assertThat(otherAddress.self().labels()).containsOnlyKeys("disk");
        assertThat(newHost.self().labels()).containsOnlyKeys("disk");
    }

    @Test
    void otherManagersAreGoneAndWorkersStay() throws Exception {
        var restored = restored(Optional.empty());
        assertThat(restored.removedNodes()).extracting(Node::id).containsExactly(new NodeId("m2"));
        assertThat(restored.state().nodes().values().map(Node::id)).containsExactlyInAnyOrder(ASKED, new NodeId("w1"));
    }

    /** They have the CA key, so they can present a valid certificate at any time if they return with their old data. */
    @Test
    void droppedManagersAreShutOutForGood() throws Exception {
        var state = restored(Optional.empty()).state();
        var later = state.settings()
                .withRemovedNode(new NodeId("w1"), NOW.plus(Duration.ofDays(1)), NOW.plus(Duration.ofDays(36_500)));
        assertThat(later.removedNodes()).containsKey(new NodeId("m2"));
        assertThat(SettingsCodec.fromMessage(SettingsCodec.toMessage(later))).isEqualTo(later);
    }

    @Test
    void itsRevisionIsAheadOfAnythingThatNodesMayHaveReceivedSince() throws Exception {
        assertThat(restored(Optional.empty()).state().revision()).isEqualTo(new Revision(1_000_000_042L));
    }

    @Test
    void anotherManagerCanBeNamedAndAWorkerOrAnUnknownNodeCannot() throws Exception {
        assertThat(restored(Optional.of("m2")).self().id()).isEqualTo(new NodeId("m2"));
        for (var name : List.of("w1", "nobody")) {
            assertThatThrownBy(() -> restored(Optional.of(name)))
                    .hasMessageStartingWith("the backup has no manager " + name + "; its managers are ")
                    .hasMessageContaining("(m1), ")
                    .hasMessageContaining("(m2)");
        }
    }

    @Test
    void aManagerThatContinuesAloneTakesTheOthersOut() {
        var request = new ForceNewCluster(new RequestId("r"), ASKED);
        var planned = request.plan(backup(), new Request.Context(NOW, new RandomIds()));
        var accepted = (Request.Planned.Accepted<List<Node>>) planned;
        var after = backup().with(accepted.changes());
        assertThat(after.nodes().values().map(Node::id)).containsExactlyInAnyOrder(ASKED, new NodeId("w1"));
        assertThat(after.settings().removedNodes()).containsOnlyKeys(new NodeId("m2"));
        assertThat(accepted.reply().apply(new Revision(43)))
                .extracting(Node::id)
                .containsExactly(new NodeId("m2"));
    }

    @Test
    void noCopyThatMayBeNewerThanTheBackupCountsAsDisposable() throws Exception {
        var target = new NodeId("w1");
        var standby = StandbyState.EMPTY.withCopy(Optional.of(new StandbyState.Copy("c", "w1", NOW, false)));
        var moving = LocalVolume.named("data")
                .with(ASKED, LocalVolume.Copy.CURRENT)
                .with(target, LocalVolume.Copy.INCOMPLETE)
                .with(Optional.of(new LocalVolume.Transfer("t", Optional.of(ASKED), target, NOW)))
                .withStandby(Optional.of(standby));

        var restored = RestoredState.of(
                backup().with(new Change.PutVolume(moving)), Optional.empty(), ASKED, "192.0.2.9:2377", NOW);

        var volume = restored.state().volumes().get("data").orElseThrow();
        assertThat(volume.copies()).containsEntry(target, LocalVolume.Copy.RETIRED);
        assertThat(volume.transfer()).isEmpty();
        assertThat(volume.standby()).contains(StandbyState.EMPTY);
        assertThat(restored.standbyWarnings()).singleElement().asString().contains("volume data", "newer data");
    }
}
