package io.stackctl.node.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A file system can record a file's new length before its data. After a power cut, the record that was being written then ends
 * in zeros, which RocksDB takes for corruption. That write was never acknowledged, because its sync did not return.
 *
 * The log consists of blocks, and a record of fragments, none of which crosses a block. A fragment's header has a masked
 * CRC-32C of its type and data (4 bytes), its length (2) and its type (1).
 */
/** Removes an incomplete last record from RocksDB's newest write-ahead log, and leaves any other damage for it to refuse. */
final class TornLogTail {
    private static final Logger LOG = LoggerFactory.getLogger(TornLogTail.class);
    private static final int SECTOR_BYTES = 512;
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int WHOLE_RECORD = 1;
    private static final int LAST_FRAGMENT = 4;
    private static final int CHECKSUM_MASK = 0xa282ead8;

    private TornLogTail() {}

    /** Saves the log as {@code copy} before it changes it. */
    static void repair(Path directory, Path copy) throws IOException {
        Optional<Path> newest = newestLog(directory);
        if (newest.isEmpty()) {
            return;
        }
        try (var file = FileChannel.open(newest.get(), StandardOpenOption.READ, StandardOpenOption.WRITE);
                var arena = Arena.ofConfined()) {
            OptionalInt torn = tornRecord(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), arena)
                    .asByteBuffer()
                    .order(ByteOrder.LITTLE_ENDIAN));
            if (torn.isEmpty()) {
                return;
            }
            Files.copy(newest.get(), copy, StandardCopyOption.REPLACE_EXISTING);
            try (var saved = FileChannel.open(copy)) {
                saved.force(true);
            }
            file.truncate(torn.getAsInt()).force(true);
            LOG.warn(
                    "removed an incomplete last record from {}, as a power cut leaves it; the original is {}",
                    newest.get(),
                    copy);
        }
    }

    private static Optional<Path> newestLog(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.toFile().getName())
                    .filter(name -> name.matches("[0-9]+\\.log"))
                    .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                    .map(directory::resolve);
        }
    }

    /** The start of the first invalid record, if it is zero from a sector boundary to the end of the file. */
    private static OptionalInt tornRecord(ByteBuffer log) {
        int zerosFrom = Math.ceilDiv(lengthWithoutZeros(log), SECTOR_BYTES) * SECTOR_BYTES;
        int record = 0;
        int position = 0;
        while (zerosFrom < log.limit() && position + HEADER_BYTES <= log.limit()) {
            int blockEnd = (position / BLOCK_BYTES + 1) * BLOCK_BYTES;
            if (position + HEADER_BYTES > blockEnd) {
                position = blockEnd;
                continue;
            }
            int end = position + HEADER_BYTES + Short.toUnsignedInt(log.getShort(position + Integer.BYTES));
            if (end > Math.min(blockEnd, log.limit())) {
                return OptionalInt.empty();
            }
            if (!hasValidChecksum(log, position, end)) {
                // More data after a record's end means that the record was synced.
                boolean isLast = end == log.limit() || !endsRecord(log, position);
                return isLast && zerosFrom < end ? OptionalInt.of(record) : OptionalInt.empty();
            }
            if (endsRecord(log, position)) {
                record = end;
            }
            position = end;
        }
        return OptionalInt.empty();
    }

    private static int lengthWithoutZeros(ByteBuffer log) {
        int length = log.limit();
        while (length > 0 && log.get(length - 1) == 0) {
            length--;
        }
        return length;
    }

    private static boolean endsRecord(ByteBuffer log, int fragment) {
        byte type = log.get(fragment + HEADER_BYTES - 1);
        return type == WHOLE_RECORD || type == LAST_FRAGMENT;
    }

    private static boolean hasValidChecksum(ByteBuffer log, int fragment, int end) {
        var checksum = new CRC32C();
        checksum.update(log.duplicate().position(fragment + HEADER_BYTES - 1).limit(end));
        return Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK == log.getInt(fragment);
    }
}
