package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.fixtures.Commands;
import io.stackctl.node.store.transport.PeerChannels;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens the Raft directory and the backup that each release wrote for the same cluster. */
@Tag("slow")
class ReleasedDataTest {
    private static final Path RELEASED = Path.of("src", "test", "resources", "released");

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
        "a3896ce, 13, 5"
    })
    void theLogAndTheBackupHoldTheCluster(String release, int format, int services) throws Exception {
        var files = RELEASED.resolve(release);
        ClusterState backup = BackupFile.read(files.resolve("cluster.backup"), new Passphrase("test-passphrase"))
                .state();
        var manager = new Peer(backup.nodes().keys().findFirst().orElseThrow(), 1);
        ClusterState replayed = replay(files.resolve("node.tar.gz"), manager);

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

    private ClusterState replay(Path archive, Peer manager) throws StoreException {
        Commands.require(List.of("tar", "-xzf", archive.toString(), "-C", directory.toString()));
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
