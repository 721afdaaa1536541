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
 * An entry is its length, its checksum and its bytes. Each checksum covers the one before it, and the first that of the file which the entries
 * change. So entries count for that very file alone, and only as far as none is missing: what a crash cut short, and what is left beside a
 * file that was written anew, is not read.
 */
/** Changes to a file, in another beside it. Nothing is forced to the disk: they outlive the daemon, and may not outlive the machine's power. */
final class ChangeJournal {
    private static final int HEAD = 2 * Integer.BYTES;

    private final Path file;
    private int checksum;
    private int entries;
    private long bytes;

    ChangeJournal(Path file) {
        this.file = file;
    }

    /** The journal's bytes at one moment. */
    static final class Content {
        private final byte[] all;

        private Content(byte[] all) {
            this.all = all;
        }

        /** Those that change a file of these bytes, the oldest first. */
        List<byte[]> entriesFor(byte[] base) {
            var found = new ArrayList<byte[]>();
            var rest = ByteBuffer.wrap(all);
            int before = checksum(0, base);
            while (rest.remaining() >= HEAD) {
                int length = rest.getInt();
                int expected = rest.getInt();
                if (length < 0 || length > rest.remaining()) {
                    break;
                }
                var entry = new byte[length];
                rest.get(entry);
                if (checksum(before, entry) != expected) {
                    break;
                }
                found.add(entry);
                before = expected;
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

    /** The file has these bytes now, which hold all changes so far. */
    void begin(byte[] base) throws IOException {
        Files.deleteIfExists(file);
        checksum = checksum(0, base);
        entries = 0;
        bytes = 0;
    }

    /** After a failure no later entry would be read: it has to {@link #begin} anew. */
    void append(byte[] entry) throws IOException {
        int next = checksum(checksum, entry);
        var framed = ByteBuffer.allocate(HEAD + entry.length)
                .putInt(entry.length)
                .putInt(next)
                .put(entry)
                .flip();
        var own = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (var channel = FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), own)) {
            while (framed.hasRemaining()) {
                channel.write(framed);
            }
        }
        checksum = next;
        entries++;
        bytes += framed.limit();
    }

    /** Since it began. */
    int entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    private static int checksum(int before, byte[] bytes) {
        var sum = new CRC32C();
        sum.update(ByteBuffer.allocate(Integer.BYTES).putInt(before).flip());
        sum.update(bytes);
        return (int) sum.getValue();
    }
}
