package io.stackctl.cli.binds;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Looks up an object in a repository's files, so that Git need not be installed. */
final class GitObjects {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{40}([0-9a-f]{24})?");

    /** The magic number and version 2 of a pack index. */
    private static final long INDEX_HEADER = 0xff744f63_00000002L;

    /** For each first byte, the number of objects up to and including those that start with it. The sorted IDs follow. */
    private static final int COUNTS_OFFSET = Long.BYTES;

    private static final int IDS_OFFSET = COUNTS_OFFSET + 256 * Integer.BYTES;

    private GitObjects() {}

    /** False also if the files cannot be read. */
    static boolean contains(Path objects, String id) {
        if (!ID.matcher(id).matches()) {
            return false;
        }
        if (Files.exists(objects.resolve(id.substring(0, 2)).resolve(id.substring(2)))) {
            return true;
        }
        try (var indexes = Files.newDirectoryStream(objects.resolve("pack"), "*.idx")) {
            for (Path index : indexes) {
                if (lists(index, HexFormat.of().parseHex(id))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException _) {
            return false;
        }
    }

    private static boolean lists(Path index, byte[] id) throws IOException {
        try (var file = new RandomAccessFile(index.toFile(), "r")) {
            if (file.readLong() != INDEX_HEADER) {
                return false;
            }
            file.seek(IDS_OFFSET - Integer.BYTES);
            long low = 0;
            long high = Integer.toUnsignedLong(file.readInt());
            byte[] found = new byte[id.length];
            while (low < high) {
                long middle = (low + high) / 2;
                file.seek(IDS_OFFSET + middle * id.length);
                file.readFully(found);
                int order = Arrays.compareUnsigned(found, id);
                if (order == 0) {
                    return true;
                } else if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return false;
        }
    }
}
