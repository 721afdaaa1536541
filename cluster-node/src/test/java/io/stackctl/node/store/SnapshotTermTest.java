package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.stackctl.fixtures.Await;
import io.stackctl.node.store.transport.PeerChannels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** jraft discards the log if a snapshot's term, which has no checksum, differs from that of the log's entry. */
@Tag("store")
class SnapshotTermTest {
    private static final int WRITES = 3;

    @TempDir
    private Path directory;

    @Test
    void aSoleManagerRefusesADamagedTermAndKeepsItsLog() throws Exception {
        RaftGroup.Member manager;
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            manager = snapshotOnLeader(group);
            group.write(WRITES);
        }
        assertRefusedUntilRestored(manager);
    }

    @Test
    void aManagerThatWasLeftAloneAfterTheSnapshotRefusesADamagedTerm() throws Exception {
        RaftGroup.Member manager;
        try (var group = new RaftGroup(directory, 2, SnapshotRule.DEFAULT)) {
            manager = snapshotOnLeader(group);
            RaftGroup.Member other = otherThan(manager, group);
            assertThat(manager.quorum().remove(other.peer(), RaftGroup.TIMEOUT))
                    .isEqualTo(new Quorum.ChangeResult.Done());
            group.stop(other);
            group.write(WRITES);
        }
        assertRefusedUntilRestored(manager);
    }

    @Test
    void aManagerThatRecoveredTheClusterAfterTheSnapshotRefusesADamagedTerm() throws Exception {
        RaftGroup.Member manager;
        try (var group = new RaftGroup(directory, 2, SnapshotRule.DEFAULT)) {
            RaftGroup.Member survivor = snapshotOnLeader(group);
            group.restoreElectionTimeout();
            group.stopSilently(otherThan(survivor, group));
            Await.until(
                    "the survivor has stepped down",
                    RaftGroup.TIMEOUT,
                    () -> survivor.leads().isEmpty());
            assertThat(survivor.quorum().forceSingleVoter()).isEqualTo(new Quorum.ChangeResult.Done());
            group.write(WRITES);
            manager = survivor;
        }
        assertRefusedUntilRestored(manager);
    }

    /** A joining manager can hold entries that the leader lost in a crash. The leader's snapshot rightly replaces them. */
    @Test
    void theSnapshotOfAnotherSoleManagerReplacesAConflictingLog() throws Exception {
        RaftGroup.Member manager;
        Peer leader;
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            manager = snapshotOnLeader(group);
            leader = group.peer(1, 1);
        }
        // Without this file, the manager has never been a voter.
        Files.delete(manager.disk().directory().resolve("identity"));
        editMetadata(
                manager,
                meta -> meta.setLastIncludedTerm(meta.getLastIncludedTerm() + 1)
                        .setPeers(0, leader.id().toString()));

        var recorder = new Recorder();
        try (RaftStore store = store(manager, recorder)) {
            store.start(recorder);
            assertThat(Writes.last(store.state())).isEqualTo(WRITES);
        }
    }

    private static RaftGroup.Member snapshotOnLeader(RaftGroup group) throws InterruptedException {
        RaftGroup.Member leader = group.awaitStableLeader();
        group.write(WRITES);
        while (!leader.store().saveSnapshot()) {
            Thread.onSpinWait();
        }
        return leader;
    }

    private static RaftGroup.Member otherThan(RaftGroup.Member member, RaftGroup group) {
        return group.members().stream()
                .filter(other -> !other.equals(member))
                .findFirst()
                .orElseThrow();
    }

    private static void assertRefusedUntilRestored(RaftGroup.Member manager) throws Exception {
        Consumer<SnapshotMeta.Builder> flipBit = meta -> meta.setLastIncludedTerm(meta.getLastIncludedTerm() ^ 64);
        editMetadata(manager, flipBit);
        var refused = new Recorder();
        try (RaftStore store = store(manager, refused)) {
            assertThatThrownBy(() -> store.start(refused))
                    .hasMessageContainingAll("metadata file", "is damaged", "stackctl cluster restore");
        }

        editMetadata(manager, flipBit);
        var recorder = new Recorder();
        try (RaftStore store = store(manager, recorder)) {
            store.start(recorder);
            recorder.awaitTerm();
            assertThat(Writes.last(store.state())).isEqualTo(2 * WRITES);
        }
    }

    private static RaftStore store(RaftGroup.Member manager, Recorder recorder) throws StoreException {
        Path raft = manager.disk().directory();
        return RaftStore.forJoiningManager(raft, DataKeys.load(raft), manager.peer(), PeerChannels.NONE, recorder);
    }

    private static void editMetadata(RaftGroup.Member manager, Consumer<SnapshotMeta.Builder> edit) throws IOException {
        try (var files = Files.walk(manager.disk().directory())) {
            List<Path> found = files.filter(file -> file.endsWith(Snapshot.JRAFT_SNAPSHOT_META_FILE))
                    .toList();
            assertThat(found).hasSize(1);
            var table = new LocalSnapshotMetaTable(new RaftOptions());
            assertThat(table.loadFromFile(found.getFirst().toString())).isTrue();
            SnapshotMeta.Builder meta = table.getMeta().toBuilder();
            edit.accept(meta);
            table.setMeta(meta.build());
            assertThat(table.saveToFile(found.getFirst().toString())).isTrue();
        }
    }
}
