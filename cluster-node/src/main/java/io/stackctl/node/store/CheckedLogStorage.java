package io.stackctl.node.store;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the log storage and reports a fatal error for an entry stored at the wrong index or a failed write. jraft would
 * continue in some of these cases, or stop without giving a reason.
 */
final class CheckedLogStorage implements LogStorage {
    private final LogStorage storage;
    private final LogEncryption encryption;
    private final FatalErrors fatalErrors;
    private final DiskSpace space;
    private final Runnable beforeWrite;
    private final VoterHistory voters;
    private final LogResetMarker resetMarker;
    private final AcknowledgedLength acknowledged;
    private boolean opened;
    private @Nullable ConfigurationManager configurations;
    /**
     * Caches the last entry written. jraft asks for its term for every heartbeat to every follower and before sending
     * the next entry, which would otherwise read and decrypt the whole entry each time.
     */
    private volatile @Nullable LogEntry lastWrittenEntry;

    /** @param encryption encrypts and decrypts the entries */
    CheckedLogStorage(
            LogStorage storage,
            LogEncryption encryption,
            FatalErrors fatalErrors,
            DiskSpace space,
            Runnable beforeWrite,
            VoterHistory voters,
            Path directory) {
        resetMarker = new LogResetMarker(directory);
        acknowledged = new AcknowledgedLength(directory);
        this.encryption = encryption;
        this.beforeWrite = beforeWrite;
        this.voters = voters;
        this.storage = storage;
        this.fatalErrors = fatalErrors;
        this.space = space;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        configurations = options.getConfigurationManager();
        encryption.beforeOpen();
        opened = storage.init(options);
        if (opened) {
            encryption.afterOpen(storage.getFirstLogIndex());
        }
        return opened && markReset(false);
    }

    /** Empty if no entry after the index names the voters. */
    List<PeerId> latestVotersAfter(long index) {
        ConfigurationEntry latest = configurations == null ? null : configurations.getLastConfiguration();
        return latest != null && latest.getId().getIndex() > index
                ? latest.getConf().listPeers()
                : List.of();
    }

    @Override
    public void shutdown() {
        if (opened) {
            storage.shutdown();
            opened = false;
        }
    }

    @Override
    public long getFirstLogIndex() {
        return storage.getFirstLogIndex();
    }

    @Override
    public long getLastLogIndex() {
        return storage.getLastLogIndex();
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {
        var cached = lastWrittenEntry;
        if (cached != null && cached.getId().getIndex() == index) {
            return cached;
        }
        var entry = storage.getEntry(index);
        if (entry != null && entry.getId().getIndex() != index) {
            throw fatalErrors.reportAndWrap(new StoreException("the Raft log is damaged: entry "
                    + entry.getId().getIndex() + " is stored in place of entry " + index));
        }
        return entry;
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        var entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        beforeWrite.run();
        // The previous entry stays cached, because the leader needs its term to send these entries during the write.
        // Raft truncates the log before it replaces an entry.
        voters.onWritten(entries);
        int count = storage.appendEntries(entries);
        if (checkWrite(count == entries.size()) && !entries.isEmpty()) {
            lastWrittenEntry = entries.getLast();
            return markAcknowledged() ? count : 0;
        }
        return count;
    }

    private boolean markAcknowledged() {
        try {
            acknowledged.advance();
            return true;
        } catch (IOException failure) {
            fatalErrors.report(space.explain("cannot write the Raft log (" + failure + ")"));
            return false;
        }
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        lastWrittenEntry = null;
        return checkWrite(storage.truncatePrefix(firstIndexKept));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        lastWrittenEntry = null;
        voters.truncateAfter(lastIndexKept);
        return checkWrite(storage.truncateSuffix(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        lastWrittenEntry = null;
        voters.truncateAfter(0);
        return markReset(true) && checkWrite(storage.reset(nextLogIndex)) && markReset(false);
    }

    private boolean markReset(boolean inProgress) {
        try {
            if (inProgress) {
                resetMarker.create();
            } else {
                acknowledged.restart();
                resetMarker.delete();
            }
            return true;
        } catch (IOException failure) {
            fatalErrors.report(space.explain("cannot prepare the Raft log (" + failure + ")"));
            return false;
        }
    }

    private boolean checkWrite(boolean succeeded) {
        if (!succeeded) {
            fatalErrors.report(space.explain("cannot write the Raft log"));
        }
        return succeeded;
    }
}
