package io.stackctl.cli.image;

import io.stackctl.wire.BlobChunks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Copies the output of {@code docker save} without the content of unwanted files. Everything else keeps its offset, so the copy is
 * still a tar archive, with holes that take no room on disk.
 */
final class SparseCopy {
    private static final int BLOCK = 512;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_LENGTH = 12;
    private static final int TYPE_OFFSET = 156;

    /** Files, symbolic links and directories. Other entries, such as extended headers, change how the next one is read. */
    private static final String PLAIN_TYPES = "025";

    private static final Pattern SIZE = Pattern.compile("[0-7]{1,12}");

    /** Receives the bytes to keep. */
    interface Target {
        void write(ByteBuffer bytes, long offset) throws IOException;

        void onProgress(long bytesRead);
    }

    private final InputStream archive;
    private final Target target;
    private final byte[] buffer = new byte[BlobChunks.MAX_CHUNK_BYTES];
    private long offset;

    SparseCopy(InputStream archive, Target target) {
        this.archive = archive;
        this.target = target;
    }

    /** Returns the paths of the files that were omitted. From the first unusual header on, nothing is omitted. */
    Set<String> omitting(Predicate<String> unwanted) throws IOException {
        var omitted = new HashSet<String>();
        while (transfer(BLOCK, true) == BLOCK) {
            var path = field(0, NAME_LENGTH);
            var size = field(SIZE_OFFSET, SIZE_LENGTH).strip();
            if (PLAIN_TYPES.indexOf(buffer[TYPE_OFFSET]) < 0
                    || !SIZE.matcher(size).matches()) {
                break;
            }
            boolean keep = !unwanted.test(path);
            if (!keep) {
                omitted.add(path);
            }
            transfer(Math.ceilDiv(Long.parseLong(size, 8), BLOCK) * BLOCK, keep);
        }
        transfer(Long.MAX_VALUE, true);
        return omitted;
    }

    private String field(int start, int length) {
        var text = new String(buffer, start, length, StandardCharsets.ISO_8859_1);
        int end = text.indexOf('\0');
        return end < 0 ? text : text.substring(0, end);
    }

    /** Returns fewer than {@code bytes} only at the end of the archive. */
    private long transfer(long bytes, boolean keep) throws IOException {
        long done = 0;
        while (done < bytes) {
            int length = archive.readNBytes(buffer, 0, (int) Math.min(buffer.length, bytes - done));
            if (length == 0) {
                break;
            }
            if (keep) {
                target.write(ByteBuffer.wrap(buffer, 0, length), offset);
            }
            offset += length;
            done += length;
            target.onProgress(offset);
        }
        return done;
    }
}
