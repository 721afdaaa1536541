package io.stackctl.node.store;

import io.stackctl.cluster.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/*
 *   lock        held by the process that uses the directory
 *   identity    the directory's format and owner, whether the log was ever opened, and the voters removed by recovery
 *   key         the keys that encrypt the log and snapshots (see KeyFile); mode 0600
 *   log/        RocksDB
 *   log-acknowledged   see AcknowledgedLength
 *   log-reset   see LogResetMarker
 *   log-shortened   see ShortenedLog
 *   torn-log    see TornLogTail
 *   meta/       term and vote
 *   snapshot/
 */
/** The directory with one voter's Raft data, locked by one process at a time. */
final class RaftDirectory implements AutoCloseable {
    private final Path directory;
    private final FileChannel lockFile;
    private final DataKeys keys;
    private final RaftDirectoryIdentity identity;

    private RaftDirectory(Path directory, FileChannel lockFile, RaftDirectoryIdentity identity, DataKeys keys) {
        this.directory = directory;
        this.lockFile = lockFile;
        this.identity = identity;
        this.keys = keys;
    }

    /**
     * Locks the directory for this voter, creating it if necessary. {@code keys} must belong to the directory and be
     * unlocked.
     */
    static RaftDirectory open(Path directory, Peer self, DataKeys keys) throws StoreException {
        try {
            DurableFiles.createPrivateDirectory(directory);
            var lockFile = lock(directory);
            try {
                var identity = RaftDirectoryIdentity.of(directory.resolve("identity"), self);
                keys.ensureKey(identity.wasOpened());
                var data = new RaftDirectory(directory, lockFile, identity, keys);
                if (identity.isOutdated()) {
                    data.reset();
                }
                return data;
            } catch (StoreException | IOException | RuntimeException failed) {
                lockFile.close();
                throw failed;
            }
        } catch (IOException failed) {
            throw new StoreException("cannot use the data directory " + directory + ": " + failed, failed);
        }
    }

    private static FileChannel lock(Path directory) throws IOException, StoreException {
        var file = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = file.tryLock();
        } catch (OverlappingFileLockException alreadyHeld) {
            lock = null;
        } catch (IOException failed) {
            file.close();
            throw failed;
        }
        return requireLock(lock, file, directory);
    }

    private static FileChannel requireLock(@Nullable FileLock lock, FileChannel file, Path directory)
            throws IOException, StoreException {
        if (lock == null) {
            file.close();
            throw new StoreException("the data directory " + directory
                    + " is in use by another process: stop that process, or choose another directory");
        }
        return file;
    }

    /**
     * Fails if the log was opened before and its files are now missing. A log that has disappeared must not be mistaken
     * for a new log, because it held acknowledged changes.
     */
    void checkComplete() throws StoreException {
        if (!identity.wasOpened()) {
            return;
        }
        Path vote = metaDirectory().resolve(VoteFile.NAME);
        for (var needed :
                wasResettingLog() ? List.of(vote) : List.of(logDirectory().resolve("CURRENT"), vote)) {
            if (!Files.exists(needed)) {
                throw new StoreException("the data directory " + directory + " is incomplete: " + needed
                        + " is missing. If you cannot bring it back, the data is lost. " + StoreException.REPLACE_DATA);
            }
        }
    }

    private boolean wasResettingLog() {
        return new LogResetMarker(logDirectory()).exists();
    }

    /** Removes what an interrupted write has left in the log. */
    void repairLog() throws StoreException {
        try {
            if (wasResettingLog()) {
                DurableFiles.remove(logDirectory());
            }
            TornLogTail.repair(logDirectory(), directory.resolve("torn-log"));
        } catch (IOException failed) {
            throw new StoreException("cannot repair the Raft log in " + directory + ": " + failed, failed);
        }
    }

    /** Whether an earlier start opened the log. */
    boolean wasOpened() {
        return identity.wasOpened();
    }

    /** Records that the log was opened, so that it must exist from now on. */
    void markOpened() throws StoreException {
        try {
            DurableFiles.syncDirectory(directory);
            identity.markOpened();
        } catch (IOException failed) {
            throw new StoreException("cannot write to the data directory " + directory + ": " + failed, failed);
        }
    }

    /** Records that the log is outdated. The next start discards it and replicates from the other managers. */
    void markOutdated() throws StoreException {
        try {
            identity.markOutdated();
        } catch (IOException failed) {
            throw new StoreException("cannot write to the data directory " + directory + ": " + failed, failed);
        }
    }

    private void reset() throws IOException {
        for (var part : List.of(logDirectory(), metaDirectory(), snapshotDirectory())) {
            DurableFiles.remove(part);
        }
        // Done last, so that an interrupted reset is repeated at the next start.
        identity.markEmpty();
    }

    /** Whether this voter permanently removed the other voter when it recovered the cluster from a loss of quorum. */
    boolean wasRemovedByRecovery(Peer other) {
        return identity.wasRemovedByRecovery(other.toString());
    }

    void markRemovedByRecovery(List<Peer> others) throws StoreException {
        try {
            identity.markRemovedByRecovery(others.stream().map(Peer::toString).toList());
        } catch (IOException failed) {
            throw new StoreException("cannot write to the data directory " + directory + ": " + failed, failed);
        }
    }

    DataKeys keys() {
        return keys;
    }

    /** Returns the IDs of the keys that encrypt the local snapshots, including a snapshot that is being downloaded. */
    List<Bytes> snapshotKeyIds() throws IOException {
        var keyIds = new ArrayList<Bytes>();
        for (var file : snapshots()) {
            try (var input = Files.newInputStream(file)) {
                var header = input.readNBytes(SnapshotHeader.HEADER_BYTES);
                if (header.length == SnapshotHeader.HEADER_BYTES) {
                    keyIds.add(Bytes.of(SnapshotHeader.keyId(header)));
                }
            }
        }
        return keyIds;
    }

    /**
     * Re-encrypts the snapshot headers with the newest key. This is needed because in an idle cluster no new snapshot
     * would replace the last one.
     */
    void reencryptSnapshotHeaders() throws IOException {
        var headerCodec = new SnapshotHeader(keys, SnapshotFile.NAME);
        for (var file : snapshots()) {
            try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                var header = ByteBuffer.allocate(SnapshotHeader.HEADER_BYTES);
                if (channel.read(header, 0) == SnapshotHeader.HEADER_BYTES) {
                    var resealed = headerCodec.reencrypt(header.array());
                    if (resealed.isPresent()) {
                        // The header is small enough for the disk to write it atomically.
                        channel.write(ByteBuffer.wrap(resealed.get()), 0);
                        channel.force(false);
                    }
                }
            }
        }
    }

    private List<Path> snapshots() throws IOException {
        if (!Files.isDirectory(snapshotDirectory())) {
            return List.of();
        }
        try (var files = Files.walk(snapshotDirectory())) {
            return files.filter(file -> file.endsWith(SnapshotFile.NAME)).toList();
        }
    }

    Path logDirectory() {
        return directory.resolve("log");
    }

    Path metaDirectory() {
        return directory.resolve("meta");
    }

    Path snapshotDirectory() {
        return directory.resolve("snapshot");
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException failed) {
            throw new IllegalStateException("cannot release " + directory, failed);
        }
    }
}
