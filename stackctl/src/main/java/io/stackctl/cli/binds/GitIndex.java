package io.stackctl.cli.binds;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;

/** Reads the names of the tracked files from Git's index, versions 2 to 4, whether split or not. */
final class GitIndex {
    private static final int SIGNATURE = 0x44495243;
    private static final int SPLIT_SIGNATURE = 0x6c696e6b;
    private static final int STAT_BYTES = 40;
    private static final int EXTENDED = 0x4000;
    private static final int OLDEST_VERSION = 2;
    private static final int PREFIX_COMPRESSED_VERSION = 4;
    private static final int MAX_ENTRIES = 1_000_000;
    private static final int MAX_EXTENSIONS = 100;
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
        return read(index, hashBytes, (_, _) -> {});
    }

    /** Also gives {@code sizes} each entry's path, and the size that its file had when Git last saw it. */
    static Optional<NavigableSet<String>> read(Path index, int hashBytes, ObjLongConsumer<String> sizes) {
        if (Files.notExists(index)) {
            return Optional.of(new TreeSet<>());
        }
        try (var in = open(index)) {
            var paths = new TreeSet<>(readEntries(in, hashBytes, sizes));
            // In a split index, an entry that replaces a shared one has no name.
            paths.remove("");
            if (skipToSplitExtension(in, hashBytes)) {
                paths.addAll(readSharedEntries(in, index, hashBytes));
            }
            return Optional.of(paths);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static DataInputStream open(Path index) throws IOException {
        // Opening a named pipe would block.
        if (!Files.isRegularFile(index)) {
            throw new IOException("not a regular file");
        }
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(index)));
    }

    private static List<String> readEntries(DataInputStream in, int hashBytes, ObjLongConsumer<String> sizes)
            throws IOException {
        int signature = in.readInt();
        int version = in.readInt();
        if (signature != SIGNATURE || version < OLDEST_VERSION || version > PREFIX_COMPRESSED_VERSION) {
            throw new IOException("unknown format");
        }
        long count = Integer.toUnsignedLong(in.readInt());
        if (count > MAX_ENTRIES) {
            throw new IOException("too many entries");
        }
        boolean compressed = version == PREFIX_COMPRESSED_VERSION;
        var paths = new ArrayList<String>();
        var previous = new byte[0];
        int nameBytes = 0;
        while (paths.size() < count) {
            in.skipNBytes(STAT_BYTES - Integer.BYTES);
            long size = Integer.toUnsignedLong(in.readInt());
            in.skipNBytes(hashBytes);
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
            sizes.accept(paths.getLast(), size);
        }
        return paths;
    }

    /** Extensions fill the space between the entries and the final checksum. */
    private static boolean skipToSplitExtension(DataInputStream in, int hashBytes) throws IOException {
        for (int i = 0; i < MAX_EXTENSIONS; i++) {
            if (in.available() <= hashBytes) {
                return false;
            }
            int signature = in.readInt();
            long size = Integer.toUnsignedLong(in.readInt());
            if (signature == SPLIT_SIGNATURE) {
                return true;
            }
            in.skipNBytes(size);
        }
        throw new IOException("too many extensions");
    }

    /** The extension names a second file with most of the entries, and marks those that have been deleted. */
    private static List<String> readSharedEntries(DataInputStream extension, Path index, int hashBytes)
            throws IOException {
        var hash = extension.readNBytes(hashBytes);
        if (Arrays.equals(hash, new byte[hashBytes])) {
            return List.of();
        }
        var deleted = readBitmap(extension);
        try (var in = open(index.resolveSibling("sharedindex." + HexFormat.of().formatHex(hash)))) {
            var paths = readEntries(in, hashBytes, (_, _) -> {});
            return IntStream.range(0, paths.size())
                    .filter(i -> !deleted.get(i))
                    .mapToObj(paths::get)
                    .toList();
        }
    }

    /** EWAH: from its lowest bit up, a marker word holds a fill bit, a count of filled words (32 bits) and a count of literal words. */
    private static BitSet readBitmap(DataInputStream in) throws IOException {
        in.skipNBytes(Integer.BYTES);
        long unread = Integer.toUnsignedLong(in.readInt());
        var words = LongBuffer.allocate(MAX_ENTRIES / Long.SIZE + 1);
        while (unread > 0) {
            long marker = in.readLong();
            long filled = (marker >>> 1) & 0xffff_ffffL;
            long literal = marker >>> 33;
            if (filled + literal > words.remaining()) {
                throw new IOException("bitmap too large");
            }
            for (long i = 0; i < filled + literal; i++) {
                words.put(i < filled ? -(marker & 1) : in.readLong());
            }
            unread -= 1 + literal;
        }
        return BitSet.valueOf(words.flip());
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
