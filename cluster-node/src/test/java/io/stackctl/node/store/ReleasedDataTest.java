package io.stackctl.node.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.LocalState;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.view.DesiredNodeStates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens the Raft directory, the agent's state and the backup that each release wrote for the same cluster. */
@Tag("store") // That process has the optimizing compiler, which derives the backups' keys much faster.
class ReleasedDataTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "57e800e, 1, 7",
        "b0a0f09, 5, 5",
        "36f2c95, 7, 5",
        "32895a6, 8, 5",
        "34f3b21, 9, 5",
        "15e10af, 10, 5",
        "636efe1, 11, 5",
        "2f5b746, 12, 5",
        "a3896ce, 13, 5",
        "bc34167, 14, 5"
    })
    void theLogAndTheBackupHoldTheCluster(String release, int format, int services) throws Exception {
        ClusterState backup = ReleasedSamples.backup(release);
        var manager = new Peer(backup.nodes().keys().findFirst().orElseThrow(), 1);
        ClusterState replayed = replay(ReleasedSamples.unpack(release, "node.tar.gz", directory), manager);

        assertAgentKeepsItsTasks(directory, manager.node(), replayed);
        assertThat(replayed.revision()).isGreaterThanOrEqualTo(backup.revision());
        assertThat(replayed.specs()).isEqualTo(backup.specs());
        assertThat(replayed.secrets()).isEqualTo(backup.secrets());
        assertThat(replayed.configs()).isEqualTo(backup.configs());
        assertThat(replayed.trust()).isPresent().isEqualTo(backup.trust());
        for (ClusterState state : List.of(backup, replayed)) {
            assertThat(state.settings().format()).isEqualTo(format);
            assertThat(state.stacks().values().map(Stack::name)).containsExactlyInAnyOrder("demo", "shop");
            assertThat(state.services().size()).isEqualTo(services);
            assertThat(state.secrets().values().map(StoredSecret::name)).contains("lone", "shop_pw");
            if (format >= 7) {
                assertThat(state.volumes().keys()).containsExactlyInAnyOrder("demo_dir.data", "shop_data");
                assertThat(state.images().size()).isEqualTo(2);
            }
            if (format >= 8) {
                assertThat(state.webhooks().keys()).containsExactly("hook");
                assertThat(state.backupRepositories().keys()).containsExactly("main");
            }
        }
    }

    @Test
    void theLogAndTheBackupHoldEachKindOfMount() throws Exception {
        ClusterState backup = ReleasedSamples.backup(ReleasedSamples.STORAGE);
        var manager = new Peer(backup.nodes().keys().findFirst().orElseThrow(), 1);
        ClusterState replayed =
                replay(ReleasedSamples.unpack(ReleasedSamples.STORAGE, "node.tar.gz", directory), manager);

        assertAgentKeepsItsTasks(directory, manager.node(), replayed);
        assertThat(replayed.specs()).isEqualTo(backup.specs());
        assertThat(replayed.configs()).isEqualTo(backup.configs());
        assertThat(replayed.volumes()).isEqualTo(backup.volumes());
        assertThat(replayed.volumes().keys()).contains("shop_kept.1.store", "shop_displaced.1.store");
        assertThat(replayed.services()
                        .values()
                        .filter(service -> replayed.tasks()
                                .of(service.id())
                                .values()
                                .anyMatch(task -> task.alive()
                                        && !task.status().writtenStorage().isEmpty()))
                        .map(Service::name))
                .contains("shop_kept", "shop_overlap", "shop_host");
    }

    @Test
    void threeManagersElectALeaderAndHoldTheCluster() throws Exception {
        ClusterState backup = ReleasedSamples.backup(ReleasedSamples.CLUSTER);
        List<Peer> managers = backup.nodes()
                .values()
                .map(node -> new Peer(node.id(), node.incarnation()))
                .toList();
        var recorder = new Recorder();
        var stores = new TreeMap<NodeId, RaftStore>();
        try (var network = new FaultyNetwork()) {
            try {
                for (Peer manager : managers) {
                    String host = backup.nodes()
                            .get(manager.node())
                            .orElseThrow()
                            .description()
                            .hostname();
                    Path data = ReleasedSamples.unpack(
                            ReleasedSamples.CLUSTER,
                            host + ".tar.gz",
                            directory.resolve(manager.node().value()));
                    var store = new RaftStore(
                            new RaftStore.Settings(
                                    data.resolve("raft"),
                                    manager,
                                    List.of(),
                                    network.from(manager.node()),
                                    SnapshotRule.DEFAULT,
                                    RaftStore.Sync.ALL),
                            Optional.empty(),
                            recorder);
                    stores.put(manager.node(), store);
                    network.serve(manager.node(), List.of(store.service()));
                    store.start(recorder);
                }
                recorder.awaitEnd();
                assertThat(recorder.fatal).isEmpty();
                Await.until(
                        "the managers have the same state",
                        Recorder.TIMEOUT,
                        () -> stores.values().stream()
                                        .map(RaftStore::state)
                                        .distinct()
                                        .count()
                                == 1);

                assertThat(stores).hasSize(3);
                for (Peer manager : managers) {
                    ClusterState state =
                            requireNonNull(stores.get(manager.node())).state();
                    assertThat(state.specs()).isEqualTo(backup.specs());
                    assertThat(state.stacks()).isEqualTo(backup.stacks());
                    assertThat(state.services()).isEqualTo(backup.services());
                    assertThat(state.secrets()).isEqualTo(backup.secrets());
                    assertAgentKeepsItsTasks(directory.resolve(manager.node().value()), manager.node(), state);
                }
            } finally {
                stores.values().forEach(RaftStore::close);
            }
        }
    }

    /** The log and the agent's file have separate codecs, which must convert old data alike. */
    private static void assertAgentKeepsItsTasks(Path data, NodeId node, ClusterState state) throws IOException {
        var saved = new LocalState(data.resolve("agent/assignment")).read(node).orElseThrow();
        var assigned = DesiredNodeStates.of(state).desiredState(node).tasks();

        assertThat(assigned).isNotEmpty();
        assertThat(saved.nodeState().tasks()).containsOnlyKeys(assigned.keySet());
        saved.nodeState().tasks().forEach((key, task) -> {
            var wanted = requireNonNull(assigned.get(key));
            assertThat(task.spec()).isEqualTo(wanted.spec());
            assertThat(task.addresses()).isEqualTo(wanted.addresses());
            Status stored = state.tasks().get(key).orElseThrow().status();
            if (stored.phase() == Phase.RUNNING) {
                Status resumed = requireNonNull(saved.statuses().get(key));
                assertThat(resumed.phase()).isEqualTo(Phase.RUNNING);
                assertThat(resumed.container()).isEqualTo(stored.container());
            }
        });
    }

    private static ClusterState replay(Path directory, Peer manager) throws StoreException {
        var settings = new RaftStore.Settings(
                directory.resolve("raft"),
                manager,
                List.of(manager),
                PeerChannels.NONE,
                SnapshotRule.DEFAULT,
                RaftStore.Sync.ALL);
        var recorder = new Recorder();
        try (var store = new RaftStore(settings, Optional.empty(), recorder)) {
            store.start(recorder);
            recorder.awaitEnd();
            assertThat(recorder.fatal).isEmpty();
            return store.state();
        }
    }
}
