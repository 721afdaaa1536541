package io.stackctl.cli.binds;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Reads the names of the tracked files from Git's index, versions 2 to 4. */
final class GitIndex {
    private static final int SIGNATURE = 0x44495243;
    private static final int STAT_BYTES = 40;
    private static final int EXTENDED = 0x4000;
    private static final int OLDEST_VERSION = 2;
    private static final int PREFIX_COMPRESSED_VERSION = 4;
    private static final int MAX_ENTRIES = 1_000_000;
    private static final int MAX_NAME_LENGTH = 4096;

    /** With shared prefixes, the names can be 64 times the size of the file. */
    private static final int MAX_TOTAL_NAME_BYTES = 128 << 20;

    private GitIndex() {}

    /**
     * Returns the paths relative to the work tree, or empty if the index is unreadable. A missing index has no paths.
     *
     * @param hashBytes the length of the repository's object names
     */
    static Optional<NavigableSet<String>> read(Path index, int hashBytes) {
        var paths = new TreeSet<String>();
        if (Files.notExists(index)) {
            return Optional.of(paths);
        }
        // Opening a named pipe would block.
        if (!Files.isRegularFile(index)) {
            return Optional.empty();
        }
        try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(index)))) {
            if (in.readInt() != SIGNATURE) {
                return Optional.empty();
            }
            int version = in.readInt();
            if (version < OLDEST_VERSION || version > PREFIX_COMPRESSED_VERSION) {
                return Optional.empty();
            }
            boolean compressed = version == PREFIX_COMPRESSED_VERSION;
            int count = Math.min(in.readInt(), MAX_ENTRIES);
            var previous = new byte[0];
            int nameBytes = 0;
            for (int i = 0; i < count; i++) {
                in.skipNBytes(STAT_BYTES + hashBytes);
                int extension = (in.readUnsignedShort() & EXTENDED) == 0 ? 0 : Short.BYTES;
                in.skipNBytes(extension);
                previous = readName(in, previous, compressed ? previous.length - readVarint(in) : 0);
                if (!compressed) {
                    int length = STAT_BYTES + hashBytes + Short.BYTES + extension + previous.length + 1;
                    in.skipNBytes(Math.floorMod(-length, Long.BYTES));
                }
                nameBytes += previous.length;
                if (nameBytes > MAX_TOTAL_NAME_BYTES) {
                    throw new IOException("names too long");
                }
                paths.add(new String(previous, StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            return Optional.empty();
        }
        return Optional.of(paths);
    }

    private static byte[] readName(DataInputStream in, byte[] previous, int sharedPrefixLength) throws IOException {
        if (sharedPrefixLength < 0 || sharedPrefixLength > previous.length) {
            throw new IOException("invalid prefix length");
        }
        var name = new ByteArrayOutputStream();
        name.write(previous, 0, sharedPrefixLength);
        for (int next = in.readUnsignedByte(); next != 0; next = in.readUnsignedByte()) {
            if (name.size() == MAX_NAME_LENGTH) {
                throw new IOException("name too long");
            }
            name.write(next);
        }
        return name.toByteArray();
    }

    /** Git's variable-length integer: seven bits in each byte, with an offset of one for each continuation. */
    private static int readVarint(DataInputStream in) throws IOException {
        int next = in.readUnsignedByte();
        int number = next & 0x7f;
        while (next >= 0x80) {
            if (number > MAX_NAME_LENGTH) {
                throw new IOException("invalid prefix length");
            }
            next = in.readUnsignedByte();
            number = ((number + 1) << 7) | (next & 0x7f);
        }
        return number;
    }
}
