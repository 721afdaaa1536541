package io.stackctl.node.store;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates jraft's storage: its standard log with encryption and checks added, its standard snapshots, and our vote
 * file.
 */
final class StorageFactory implements JRaftServiceFactory {
    private final JRaftServiceFactory standard = new DefaultJRaftServiceFactory();
    private final LogEncryption encryption;
    private final FatalErrors fatalErrors;
    private final DiskSpace space;
    private final Runnable beforeWrite;
    private final VoterHistory voters = new VoterHistory();
    private @Nullable CheckedLogStorage log;
    private @Nullable VoteFile votes;

    StorageFactory(DataCiphers keys, FatalErrors fatalErrors, DiskSpace space, Runnable beforeWrite) {
        this.beforeWrite = beforeWrite;
        encryption = new LogEncryption(keys, fatalErrors);
        this.fatalErrors = fatalErrors;
        this.space = space;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        var storage = standard.createLogStorage(uri, options);
        log = new CheckedLogStorage(storage, encryption, fatalErrors, space, beforeWrite, voters, Path.of(uri));
        return log;
    }

    /**
     * Closes the log of a Raft node that failed to start. Such a node must not be shut down, because it would wait
     * forever for components that it never created.
     */
    void closeAfterFailedStart() {
        if (log != null) {
            log.shutdown();
        }
    }

    /**
     * Whether jraft would discard a log that no other manager can replace, because the snapshot's term differs from that
     * of the log's entry. For any other manager, that is how a leader's snapshot replaces uncommitted entries.
     */
    boolean wouldDiscardOnlyLog(SnapshotMeta snapshot, Peer self) {
        if (log == null) {
            return false;
        }
        long index = snapshot.getLastIncludedIndex();
        boolean isSoleVoter = snapshot.getPeersList().equals(List.of(self.id().toString()))
                || log.latestVotersAfter(index).equals(List.of(self.id()));
        LogEntry entry = isSoleVoter ? log.getEntry(index) : null;
        return entry != null && entry.getId().getTerm() != snapshot.getLastIncludedTerm();
    }

    /** Returns the index of the log's first entry. */
    long firstIndex() {
        return log == null ? 0 : log.getFirstLogIndex();
    }

    long lastIndex() {
        return log == null ? 0 : log.getLastLogIndex();
    }

    /** Returns the format of the log's last transaction, or 0 if it has none. */
    int lastFormat() {
        return entriesNewestFirst().findFirst().map(LogFormat::of).orElse(0);
    }

    private Stream<ByteBuffer> entriesNewestFirst() {
        long first = Math.max(1, firstIndex());
        return Stream.iterate(lastIndex(), index -> index >= first, index -> index - 1)
                .mapMulti((index, entries) -> {
                    LogEntry entry = log == null ? null : log.getEntry(index);
                    if (entry != null && entry.getType() == EntryType.ENTRY_TYPE_DATA) {
                        entries.accept(entry.getData());
                    }
                });
    }

    VoterHistory voters() {
        return voters;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return standard.createSnapshotStorage(options);
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        votes = new VoteFile(Path.of(uri), fatalErrors, space);
        return votes;
    }

    /** Returns the current Raft term. */
    long term() {
        return votes == null ? 0 : votes.getTerm();
    }

    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        return encryption;
    }
}
