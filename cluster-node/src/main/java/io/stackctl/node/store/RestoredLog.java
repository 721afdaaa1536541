package io.stackctl.node.store;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import io.stackctl.cluster.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates Raft data from a cluster state alone: a snapshot with one manager as the only voter, and no log entries. It
 * looks like a log that was truncated after a snapshot, so a store starts on it normally.
 */
public final class RestoredLog {
    /** The snapshot's nominal last index and term. Any nonzero values work. */
    private static final long INDEX = 1;

    private static final long TERM = 1;

    private RestoredLog() {}

    /**
     * Creates the data, and returns once it is on disk.
     *
     * @param directory must be empty or not exist
     * @param self the only voter from then on
     */
    public static void write(Path directory, Peer self, ClusterState state) throws StoreException {
        var data = RaftDirectory.open(directory, self, DataKeys.load(directory));
        try {
            writeVote(data, directory);
            writeSnapshot(data, self, state, INDEX, TERM);
            DurableFiles.syncDirectory(directory);
        } catch (IOException failed) {
            throw new StoreException(
                    "cannot write to the data directory " + directory + ": " + failed.getMessage(), failed);
        } finally {
            data.close();
        }
    }

    /** Writes the vote with the snapshot's term, so that the first election uses a later term. */
    private static void writeVote(RaftDirectory data, Path directory) throws IOException, StoreException {
        DurableFiles.createPrivateDirectory(data.metaDirectory());
        var fatalErrors = new FatalErrors((_, _) -> {});
        var vote = new VoteFile(data.metaDirectory(), fatalErrors, new DiskSpace(directory));
        if (!vote.setTermAndVotedFor(TERM, PeerId.emptyPeer())) {
            throw fatalErrors.first().orElseThrow();
        }
    }

    /** Atomically replaces the latest snapshot by one in which {@code self} is the only voter. */
    static void writeSnapshot(RaftDirectory data, Peer self, ClusterState state, long index, long term)
            throws IOException {
        DurableFiles.createPrivateDirectory(data.snapshotDirectory());
        var storage = new LocalSnapshotStorage(data.snapshotDirectory().toString(), "", new RaftOptions());
        if (!storage.init(null)) {
            throw new IOException("Raft cannot use the directory " + data.snapshotDirectory());
        }
        try {
            var writer = storage.create();
            if (writer == null) {
                throw new IOException("Raft cannot create a snapshot in " + data.snapshotDirectory());
            }
            var file = Path.of(writer.getPath(), SnapshotFile.NAME);
            var headerCodec = new SnapshotHeader(data.keys(), SnapshotFile.NAME);
            new SnapshotFile(headerCodec).write(file, new SnapshotFile.Snapshot(state, index));
            var meta = RaftOutter.SnapshotMeta.newBuilder()
                    .setLastIncludedIndex(index)
                    .setLastIncludedTerm(term)
                    .addPeers(self.id().toString())
                    .build();
            if (!writer.addFile(SnapshotFile.NAME) || !writer.saveMeta(meta)) {
                throw new IOException("Raft rejected the snapshot");
            }
            writer.close();
            DurableFiles.syncDirectory(data.snapshotDirectory());
            if (Files.notExists(data.snapshotDirectory().resolve("snapshot_" + index))) {
                throw new IOException("Raft did not save the snapshot");
            }
        } finally {
            storage.shutdown();
        }
    }
}
