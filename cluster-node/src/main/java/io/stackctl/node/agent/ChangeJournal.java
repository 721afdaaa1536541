package io.stackctl.node.agent;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/*
 * An entry consists of a length, a checksum and a payload. Each checksum covers the previous one, and the first covers
 * the base file. Entries are therefore valid only for that exact file and only up to the first missing or damaged
 * entry. This discards entries truncated by a crash, and a journal left over after the base file was rewritten.
 */
/**
 * An append-only journal of changes to a base file. It is not synced to disk, so entries survive a daemon restart but
 * may be lost in a power failure.
 */
final class ChangeJournal {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final Path file;
    private int checksum;
    private int entries;
    private long bytes;

    ChangeJournal(Path file) {
        this.file = file;
    }

    /** A snapshot of the journal's bytes. */
    static final class Content {
        private final byte[] data;

        private Content(byte[] data) {
            this.data = data;
        }

        /** Returns the entries that apply to this base file content, oldest first. */
        List<byte[]> entriesFor(byte[] base) {
            var found = new ArrayList<byte[]>();
            var buffer = ByteBuffer.wrap(data);
            int previous = checksum(0, base);
            while (buffer.remaining() >= HEADER_BYTES) {
                int length = buffer.getInt();
                int expected = buffer.getInt();
                if (length < 0 || length > buffer.remaining()) {
                    break;
                }
                var entry = new byte[length];
                buffer.get(entry);
                if (checksum(previous, entry) != expected) {
                    break;
                }
                found.add(entry);
                previous = expected;
            }
            return found;
        }
    }

    Content read() throws IOException {
        try {
            return new Content(Files.readAllBytes(file));
        } catch (NoSuchFileException none) {
            return new Content(new byte[0]);
        }
    }

    /** Starts an empty journal for a base file that includes all changes so far. */
    void begin(byte[] base) throws IOException {
        Files.deleteIfExists(file);
        checksum = checksum(0, base);
        entries = 0;
        bytes = 0;
    }

    /** After a failure, call {@link #begin} again: later entries would be unreadable. */
    void append(byte[] entry) throws IOException {
        int next = checksum(checksum, entry);
        var framed = ByteBuffer.allocate(HEADER_BYTES + entry.length)
                .putInt(entry.length)
                .putInt(next)
                .put(entry)
                .flip();
        var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var channel =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), ownerOnly)) {
            while (framed.hasRemaining()) {
                channel.write(framed);
            }
        }
        checksum = next;
        entries++;
        bytes += framed.limit();
    }

    /** The number of entries since {@link #begin}. */
    int entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    private static int checksum(int previous, byte[] bytes) {
        var sum = new CRC32C();
        sum.update(ByteBuffer.allocate(Integer.BYTES).putInt(previous).flip());
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
