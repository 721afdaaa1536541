package io.stackctl.node.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/*
 * The mark is a sparse file. It starts with the number of a write-ahead log, and the rest is as long as the acknowledged part
 * of that log. A length needs no sync of its own: ext4 and XFS journal changes of length in order, so if a later write has
 * extended the log on disk, the mark is on disk too. File content has no such order.
 */
/** Marks how much of RocksDB's newest write-ahead log has been acknowledged, for {@link TornLogTail}. */
final class AcknowledgedLength {
    private final Path logDirectory;
    private final Path mark;
    private @Nullable Path log;
    private long length;

    AcknowledgedLength(Path logDirectory) {
        this.logDirectory = logDirectory;
        mark = logDirectory.resolveSibling("log-acknowledged");
    }

    /** Must be called after entries are synced and before they are acknowledged. */
    synchronized void advance() throws IOException {
        long current = log == null ? 0 : log.toFile().length();
        if (current > length) {
            setLength(current);
        } else {
            // The entries went to a new log.
            restart();
        }
    }

    /** Moves the mark to the end of the newest log. */
    synchronized void restart() throws IOException {
        Optional<Path> newest = WriteAheadLog.newest(logDirectory);
        if (newest.isEmpty()) {
            return;
        }
        log = newest.get();
        DurableFiles.replace(
                mark, ByteBuffer.allocate(Long.BYTES).putLong(number(log)).array());
        setLength(Files.size(log));
    }

    /** Returns the acknowledged length of a log, or empty if it is unknown, as in the data of release 1.3.0. */
    OptionalLong read(Path newest) throws IOException {
        if (!isMarked()) {
            return OptionalLong.empty();
        }
        try (var file = new RandomAccessFile(mark.toFile(), "r")) {
            long marked = file.readLong();
            if (marked > number(newest)) {
                return OptionalLong.empty();
            }
            return OptionalLong.of(marked == number(newest) ? file.length() - Long.BYTES : 0);
        }
    }

    /** How many acknowledged bytes the logs lack, because the marked log is too short or is gone without a successor. */
    long missingBytes() throws IOException {
        Optional<Path> newest = WriteAheadLog.newest(logDirectory);
        if (newest.isEmpty() || !isMarked()) {
            return 0;
        }
        OptionalLong acknowledged = read(newest.get());
        return acknowledged.isPresent()
                ? Math.max(0, acknowledged.getAsLong() - Files.size(newest.get()))
                : Files.size(mark) - Long.BYTES;
    }

    private boolean isMarked() throws IOException {
        return Files.exists(mark) && Files.size(mark) >= Long.BYTES;
    }

    private void setLength(long acknowledged) throws IOException {
        try (var file = new RandomAccessFile(mark.toFile(), "rw")) {
            file.setLength(Long.BYTES + acknowledged);
        }
        length = acknowledged;
    }

    private static long number(Path log) {
        return Long.parseLong(log.toFile().getName().replace(".log", ""));
    }
}
