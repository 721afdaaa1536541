package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.Await;
import io.stackctl.node.store.transport.PeerChannels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Locks and rotates the keys of a running store, and simulates a kill between any two steps. */
class KeyRotationTest {
    private static final AtomicInteger NODES = new AtomicInteger();

    private final Peer self = new Peer(new NodeId("rotated" + NODES.incrementAndGet()), 1);

    @TempDir
    private Path directory;

    private RaftStore store(Path raft, DataKeys keys, Recorder recorder) {
        var settings = new RaftStore.Settings(
                raft, self, List.of(self), PeerChannels.NONE, SnapshotRule.DEFAULT, RaftStore.Sync.ALL);
        return new RaftStore(settings, Optional.of(keys), recorder);
    }

    private static void write(RaftStore store, long term, int count) throws Exception {
        for (int written = 0; written < count; written++) {
            assertThat(store.propose(Writes.next(store.state()), term)).isInstanceOf(ProposalOutcome.Applied.class);
        }
    }

    /** Opens the data that a kill left, with the required unlock key, and checks that the state is complete. */
    private void assertStartsAgain(Path killed, Optional<UnlockKey> key, ClusterState left) throws Exception {
        var keys = DataKeys.load(killed);
        assertThat(keys.locked()).isEqualTo(key.isPresent());
        if (key.isPresent()) {
            assertThat(keys.unlock(UnlockKey.create())).isFalse();
            assertThat(keys.unlock(key.get())).isTrue();
        }
        var recorder = new Recorder();
        try (var store = store(killed, keys, recorder)) {
            store.start(recorder);
            recorder.awaitTerm();
            assertThat(store.state()).isEqualTo(left);
            Await.until("no older key is left", Recorder.TIMEOUT, () -> superseded(store));
            assertThat(keys.hasOlderKeys()).isFalse();
        }
        assertThat(recorder.fatal).isEmpty();
    }

    private static boolean superseded(RaftStore store) {
        try {
            return store.retireOlderKeys();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** What a kill would leave at this moment. */
    private record Killed(Path raft, Optional<UnlockKey> key, ClusterState left) {}

    private Killed killed(RaftStore store, String when, Optional<UnlockKey> key) throws IOException {
        var copy = directory.resolve(when);
        copy(directory.resolve("raft"), copy);
        return new Killed(copy, key, store.state());
    }

    private void assertStartAgain(List<Killed> all) throws Exception {
        for (var one : all) {
            assertStartsAgain(one.raft, one.key, one.left);
        }
    }

    /** Raft reads the log for a peer's heartbeat, which must not wait for megabytes to be encrypted. */
    @Test
    void theLogIsReadWhileAnEntryIsSealed() throws Exception {
        var raft = Files.createDirectory(directory.resolve("raft"));
        var keys = DataKeys.load(raft);
        keys.ensureKey(false);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var sealed = keys.seal(1, sealing -> {
                var read = threads.submit(() -> keys.byId(sealing.id()).orElseThrow());
                assertThat(read).succeedsWithin(Recorder.TIMEOUT).isSameAs(sealing);
                return sealing.id();
            });
            assertThat(sealed).isEqualTo(keys.current().id());
        }
    }

    @Test
    void olderKeysGoWhereNothingIsWrittenAnyMore() throws Exception {
        var keys = DataKeys.load(directory.resolve("raft"));
        var recorder = new Recorder();
        var key = Optional.of(UnlockKey.create());
        ClusterState left;
        try (var store = store(directory.resolve("raft"), keys, recorder)) {
            store.start(recorder);
            write(store, recorder.awaitTerm(), 5);
            assertThat(store.saveSnapshot()).isTrue();
            keys.setUnlockKey(key);
            Await.until("no older key is left", Recorder.TIMEOUT, () -> superseded(store));
            left = store.state();
        }
        assertStartsAgain(directory.resolve("raft"), key, left);
    }

    @Test
    void aStoreThatIsLockedWhileItRunsStartsAgainFromEachStepOfThat() throws Exception {
        var raft = directory.resolve("raft");
        var keys = DataKeys.load(raft);
        var recorder = new Recorder();
        var first = UnlockKey.create();
        var second = UnlockKey.create();
        var kills = new ArrayList<Killed>();
        try (var store = store(raft, keys, recorder)) {
            store.start(recorder);
            long term = recorder.awaitTerm();
            write(store, term, 5);
            kills.add(killed(store, "open", Optional.empty()));

            keys.setUnlockKey(Optional.of(first));
            kills.add(killed(store, "locked", Optional.of(first)));
            write(store, term, 5);
            kills.add(killed(store, "locked-and-written", Optional.of(first)));
            store.retireOlderKeys();
            kills.add(killed(store, "first-snapshot", Optional.of(first)));
            Await.until("no older key is left", Recorder.TIMEOUT, () -> superseded(store));
            kills.add(killed(store, "superseded", Optional.of(first)));

            keys.setUnlockKey(Optional.of(second));
            keys.setUnlockKey(Optional.of(first));
            kills.add(killed(store, "twice", Optional.of(first)));
            write(store, term, 5);
            keys.setUnlockKey(Optional.empty());
            kills.add(killed(store, "open-again", Optional.empty()));
            Await.until("no older key is left", Recorder.TIMEOUT, () -> superseded(store));
            write(store, term, 5);
            kills.add(killed(store, "end", Optional.empty()));
        }
        assertStartAgain(kills);
        assertThat(recorder.fatal).isEmpty();
    }

    /** Inserts a configuration entry that was encrypted with a key that no longer exists, before or within the log. */
    private static void leave(Path raft, long index) throws RocksDBException {
        var entry = ByteBuffer.allocate(60)
                .put((byte) 1)
                .putLong(0x5ea1ed)
                .putLong(index)
                .putLong(1)
                .array();
        var handles = new ArrayList<ColumnFamilyHandle>();
        try (var options = RocksSettings.database();
                var columns = RocksSettings.columns();
                var log = RocksDB.open(
                        options, raft.resolve("log").toString(), RocksSettings.families(columns), handles)) {
            log.put(
                    handles.getFirst(),
                    ByteBuffer.allocate(Long.BYTES).putLong(index).array(),
                    entry);
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    private ClusterState superseded(Path raft, UnlockKey key) throws Exception {
        var keys = DataKeys.load(raft);
        var recorder = new Recorder();
        try (var store = store(raft, keys, recorder)) {
            store.start(recorder);
            write(store, recorder.awaitTerm(), 1);
            keys.setUnlockKey(Optional.of(key));
            Await.until("no older key is left", Recorder.TIMEOUT, () -> superseded(store));
            return store.state();
        }
    }

    /**
     * jraft deletes entries some time after it has advanced the log's first index, and a manager may exit before that.
     */
    @Test
    void whatIsStillInFrontOfTheLogNeedsNoKey() throws Exception {
        var raft = directory.resolve("raft");
        var key = UnlockKey.create();
        var left = superseded(raft, key);
        leave(raft, 1);
        assertStartsAgain(raft, Optional.of(key), left);
    }

    @Test
    void whatIsInTheLogNeedsItsKey() throws Exception {
        var raft = directory.resolve("raft");
        var key = UnlockKey.create();
        superseded(raft, key);
        leave(raft, 1_000);
        var keys = DataKeys.load(raft);
        assertThat(keys.unlock(key)).isTrue();
        var recorder = new Recorder();
        try (var store = store(raft, keys, recorder)) {
            assertThatThrownBy(() -> store.start(recorder))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("Raft log entry 1000");
        }
    }

    /** The key file is replaced atomically, so a new file that was never renamed is ignored. */
    @Test
    void aKeyFileThatWasNotMovedInTimeCountsForNothing() throws Exception {
        Killed killed;
        var raft = directory.resolve("raft");
        var keys = DataKeys.load(raft);
        var recorder = new Recorder();
        try (var store = store(raft, keys, recorder)) {
            store.start(recorder);
            write(store, recorder.awaitTerm(), 3);
            killed = killed(store, "killed", Optional.empty());
            keys.setUnlockKey(Optional.of(UnlockKey.create()));
            Files.copy(raft.resolve("key"), killed.raft.resolve("key.new"), StandardCopyOption.REPLACE_EXISTING);
        }
        assertStartAgain(List.of(killed));
    }

    @Test
    void aLockedKeyFileHoldsNoKeyInClear() throws Exception {
        var raft = directory.resolve("raft");
        var keys = DataKeys.load(raft);
        var recorder = new Recorder();
        try (var store = store(raft, keys, recorder)) {
            store.start(recorder);
            recorder.awaitTerm();
            var clear = Files.readString(raft.resolve("key"))
                    .lines()
                    .toList()
                    .getLast()
                    .split(" ", -1)[2];
            assertThat(HexFormat.of().parseHex(clear)).hasSize(DataCipher.KEY_BYTES);
            keys.setUnlockKey(Optional.of(UnlockKey.create()));
            assertThat(Files.readString(raft.resolve("key")))
                    .startsWith("format 2\nlocked yes\n")
                    .doesNotContain(clear);
        }
    }

    @Test
    void aStoreWhoseKeysAreLockedDoesNotStartWithoutTheKey() throws Exception {
        var raft = directory.resolve("raft");
        var recorder = new Recorder();
        var keys = DataKeys.load(raft);
        try (var store = store(raft, keys, recorder)) {
            store.start(recorder);
            recorder.awaitTerm();
            keys.setUnlockKey(Optional.of(UnlockKey.create()));
        }
        try (var store = store(raft, DataKeys.load(raft), recorder)) {
            assertThatThrownBy(() -> store.start(recorder))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("unlock key");
        }
    }

    @Test
    void theOneKeyOfAnOlderManagerIsRead() throws Exception {
        Killed older;
        var raft = directory.resolve("raft");
        var recorder = new Recorder();
        try (var store = store(raft, DataKeys.load(raft), recorder)) {
            store.start(recorder);
            write(store, recorder.awaitTerm(), 3);
            var key = Files.readString(raft.resolve("key"))
                    .lines()
                    .toList()
                    .getLast()
                    .split(" ", -1)[2];
            older = killed(store, "older", Optional.empty());
            Files.writeString(older.raft.resolve("key"), key + "\n");
        }
        assertStartAgain(List.of(older));
    }

    @Test
    void damageOfTheKeyFileIsReportedAndQuotesNoKey() throws Exception {
        var file = directory.resolve("key");
        for (var damaged : List.of(
                "",
                "abc",
                "format 2\n",
                "format 2\nlocked no\n",
                "format 2\nlocked maybe\nkey 00 00\n",
                "format 2\nlocked no\nkey 0000000000000000 " + "ab".repeat(DataCipher.KEY_BYTES) + "\n",
                "format 2\nlocked no\nkey 00 zz\n",
                "format 2\nlocked yes\nkey 00\n")) {
            Files.writeString(file, damaged);
            assertThatThrownBy(() -> DataKeys.load(directory))
                    .as(damaged)
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("is damaged")
                    .hasMessageNotContaining("abab");
        }
        Files.writeString(file, "format 3\n");
        assertThatThrownBy(() -> DataKeys.load(directory)).hasMessageContaining("upgrade this node");
    }

    @Test
    void anUnlockKeyIsReadAsItIsWrittenAndPrintsNothing() {
        var key = UnlockKey.create();
        assertThat(key.text()).matches("SWMKEY-1-[A-Za-z0-9+/]{43}");
        assertThat(UnlockKey.parse("  " + key.text() + "\n")).contains(key);
        assertThat(key.toString()).isEqualTo("SWMKEY-1-***");
        for (var wrong : List.of(
                "",
                "SWMKEY-1-",
                "SWMKEY-2-" + key.text().substring(9),
                key.text().substring(0, 40),
                "x")) {
            assertThat(UnlockKey.parse(wrong)).as(wrong).isEmpty();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            files.forEach(file -> {
                try {
                    if (!file.getFileName().toString().equals("LOCK")) {
                        Files.copy(file, to.resolve(from.relativize(file).toString()));
                    }
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
            });
        }
    }
}
