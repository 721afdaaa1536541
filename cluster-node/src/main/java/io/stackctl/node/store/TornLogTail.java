package io.stackctl.node.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A file system can record a file's new length before its data. After a power cut, the record that was being written then has
 * zeros in it. That write was never acknowledged, because its sync did not return. Storage that loses synced data leaves the
 * same zeros in acknowledged records, and RocksDB silently skips them if they start between two records.
 */
/** Removes an unfinished write from RocksDB's newest write-ahead log, and refuses a log that may have lost more. */
final class TornLogTail {
    private static final Logger LOG = LoggerFactory.getLogger(TornLogTail.class);

    private TornLogTail() {}

    /** Saves the log as {@code copy} before it changes it. */
    static void repair(Path directory, Path copy) throws IOException, StoreException {
        reportMissingBytes(directory);
        Optional<Path> newest = WriteAheadLog.newest(directory);
        if (newest.isEmpty()) {
            return;
        }
        Path log = newest.get();
        Optional<WriteAheadLog.Damage> found = firstDamage(log);
        if (found.isEmpty()) {
            return;
        }
        WriteAheadLog.Damage damage = found.get();
        OptionalLong acknowledged = new AcknowledgedLength(directory).read(log);
        if (damage.hasBlankSector() && isUnfinishedWrite(damage, acknowledged)) {
            cut(log, damage.start(), copy);
        } else if (damage.hasBlankSector() || isInAcknowledgedPart(damage, acknowledged, Files.size(log))) {
            throw refusal(log, damage.start());
        }
        // Otherwise RocksDB drops a record that the end of the file cuts short, and refuses any other damage.
    }

    /** This is no refusal, because truncating the log is the operator's way out of one. */
    private static void reportMissingBytes(Path directory) throws IOException {
        long missing = new AcknowledgedLength(directory).missingBytes();
        if (missing == 0) {
            return;
        }
        LOG.error(
                "the Raft log in {} lacks {} bytes that this manager had acknowledged. Unless you truncated the log or"
                        + " restored a copy of the directory, the disk has lost data: check it. Other managers send"
                        + " the changes again. If this is the only manager, the changes are lost: repeat your latest"
                        + " deploys, or restore a backup of the cluster",
                directory,
                missing);
    }

    private static Optional<WriteAheadLog.Damage> firstDamage(Path log) throws IOException {
        try (var file = FileChannel.open(log);
                var arena = Arena.ofConfined()) {
            return new WriteAheadLog(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena)
                            .asByteBuffer())
                    .firstDamage();
        }
    }

    private static boolean isUnfinishedWrite(WriteAheadLog.Damage damage, OptionalLong acknowledged) {
        // A mark that lies before intact entries is outdated, and says nothing about what follows them.
        boolean isMarkCurrent = acknowledged.isPresent() && acknowledged.getAsLong() >= damage.entriesEnd();
        return isMarkCurrent ? acknowledged.getAsLong() <= damage.start() : damage.isInLastRecord();
    }

    /** A log that is shorter than its mark was cut by the operator, or copied while it was written. */
    private static boolean isInAcknowledgedPart(WriteAheadLog.Damage damage, OptionalLong acknowledged, long size) {
        long end = acknowledged.orElse(0);
        return damage.start() < end && end <= size;
    }

    private static void cut(Path log, int length, Path copy) throws IOException {
        Files.copy(log, copy, StandardCopyOption.REPLACE_EXISTING);
        try (var saved = FileChannel.open(copy)) {
            saved.force(true);
        }
        try (var file = FileChannel.open(log, StandardOpenOption.WRITE)) {
            long removed = file.size() - length;
            file.truncate(length).force(true);
            LOG.warn(
                    "removed an unfinished write of {} bytes from {}, as a power cut leaves it; the original is {}",
                    removed,
                    log,
                    copy);
        }
    }

    private static StoreException refusal(Path log, int intact) throws IOException {
        return new StoreException("the Raft log " + log + " is damaged, and its last " + (Files.size(log) - intact)
                + " bytes may hold acknowledged changes. Check the disk, and keep a copy of the file. To continue"
                + " without these bytes, run `truncate -s " + intact + " '" + log.toAbsolutePath()
                + "'` and start the daemon. If the cluster has other managers, first make sure that all of them are"
                + " running: this manager then gets the changes back from them. If this is the only manager, the"
                + " changes are lost, and services return to their earlier versions until you repeat your latest"
                + " deploys. Volumes are kept; see docs/reference/operations.md#after-a-power-cut");
    }
}
