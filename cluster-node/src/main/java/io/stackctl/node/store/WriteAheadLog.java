package io.stackctl.node.store;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/*
 * The log consists of blocks, and a record of fragments, none of which crosses a block. A fragment's header has a masked
 * CRC-32C of its type and data (4 bytes), its length (2) and its type (1).
 *
 * A record is a batch: a sequence number (8 bytes), the number of operations (4), and the operations. A put has a tag, a
 * column family unless it is the default one, and a key and a value, each preceded by its length.
 */
/** Finds the first damage in one of RocksDB's write-ahead log files. */
final class WriteAheadLog {
    private static final int SECTOR_BYTES = 512;
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int WHOLE_RECORD = 1;
    private static final int LAST_FRAGMENT = 4;
    private static final int CHECKSUM_MASK = 0xa282ead8;
    private static final int BATCH_HEADER_BYTES = 12;
    private static final int PUT = 1;
    private static final int PUT_IN_FAMILY = 5;

    private final ByteBuffer log;

    /**
     * @param start the end of the last intact record
     * @param entriesEnd the end of the last intact record that adds Raft entries
     * @param hasBlankSector whether a sector of the damaged fragment has only zeros, as one that was never written does
     * @param isInLastRecord whether the surviving lengths show that no record follows the damaged one
     */
    record Damage(int start, int entriesEnd, boolean hasBlankSector, boolean isInLastRecord) {}

    WriteAheadLog(ByteBuffer log) {
        this.log = log.order(ByteOrder.LITTLE_ENDIAN);
    }

    static Optional<Path> newest(Path directory) throws IOException {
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

    Optional<Damage> firstDamage() {
        int record = 0;
        int entriesEnd = 0;
        int fragment = 0;
        while (fragment + HEADER_BYTES <= log.limit()) {
            int end = fragment + HEADER_BYTES + Short.toUnsignedInt(log.getShort(fragment + Integer.BYTES));
            if (end > Math.min(blockEnd(fragment), log.limit()) || !hasValidChecksum(fragment, end)) {
                boolean isLast = end <= blockEnd(fragment)
                        && (end >= log.limit() || (!endsRecord(fragment) && reachesEndOfFile(record, end)));
                return Optional.of(new Damage(record, entriesEnd, hasBlankSector(record, fragment, end), isLast));
            }
            if (endsRecord(fragment)) {
                entriesEnd = addsEntries(record, end) ? end : entriesEnd;
                record = end;
            }
            fragment = skipPadding(end);
        }
        return Optional.empty();
    }

    private boolean hasBlankSector(int record, int fragment, int end) {
        for (int sector = fragment - fragment % SECTOR_BYTES;
                sector < Math.min(end, log.limit());
                sector += SECTOR_BYTES) {
            if (isZero(Math.max(sector, record), Math.min(sector + SECTOR_BYTES, log.limit()))) {
                return true;
            }
        }
        return false;
    }

    private boolean isZero(int from, int to) {
        return log.slice(from, to - from).equals(ByteBuffer.allocate(to - from));
    }

    /** Entries are in the default column family. Raft stores its first index in another, which does not move the mark. */
    private boolean addsEntries(int record, int end) {
        ByteBuffer batch = batch(record, end);
        return batch.limit() > BATCH_HEADER_BYTES && batch.get(BATCH_HEADER_BYTES) == PUT;
    }

    /** Zeros can only shorten a length, so the record is at least as long as the lengths up to {@code end} say. */
    private boolean reachesEndOfFile(int record, int end) {
        ByteBuffer batch = batch(record, end);
        long length = 0;
        try {
            batch.getLong();
            for (int operations = batch.getInt(); operations > 0; operations--) {
                byte tag = batch.get();
                if (!isPut(tag)) {
                    break;
                }
                if (tag == PUT_IN_FAMILY) {
                    readVarint(batch);
                }
                skipField(batch);
                length = skipField(batch);
            }
        } catch (BufferUnderflowException _) {
            // The remaining lengths are lost.
        }
        return length >= batch(record, log.limit()).limit();
    }

    /** Returns the offset at which the field ends, which may lie beyond the buffer. */
    private static long skipField(ByteBuffer batch) {
        long end = readVarint(batch) + batch.position();
        batch.position((int) Math.min(end, batch.limit()));
        return end;
    }

    private static long readVarint(ByteBuffer batch) {
        long value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            byte next = batch.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                break;
            }
        }
        return value;
    }

    /** Returns the bytes from the start of a record up to {@code end}, without the headers of its fragments. */
    private ByteBuffer batch(int record, int end) {
        var batch = ByteBuffer.allocate(end - record).order(ByteOrder.LITTLE_ENDIAN);
        for (int fragment = skipPadding(record); fragment + HEADER_BYTES < end; fragment = blockEnd(fragment)) {
            int data = fragment + HEADER_BYTES;
            batch.put(log.slice(data, Math.min(blockEnd(fragment), end) - data));
        }
        return batch.flip();
    }

    private static boolean isPut(byte tag) {
        return tag == PUT || tag == PUT_IN_FAMILY;
    }

    private static int skipPadding(int position) {
        return position + HEADER_BYTES > blockEnd(position) ? blockEnd(position) : position;
    }

    private static int blockEnd(int position) {
        return (position / BLOCK_BYTES + 1) * BLOCK_BYTES;
    }

    private boolean endsRecord(int fragment) {
        byte type = log.get(fragment + HEADER_BYTES - 1);
        return type == WHOLE_RECORD || type == LAST_FRAGMENT;
    }

    private boolean hasValidChecksum(int fragment, int end) {
        var checksum = new CRC32C();
        checksum.update(log.duplicate().position(fragment + HEADER_BYTES - 1).limit(end));
        return Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK == log.getInt(fragment);
    }
}
