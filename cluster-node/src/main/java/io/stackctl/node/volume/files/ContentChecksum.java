package io.stackctl.node.volume.files;

import io.stackctl.node.io.Libc;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Computes a file's 64-bit checksum from its parts, in order. Holes need not be read, and equal written zeros. It combines
 * two CRCs, because it runs while containers are paused and has to find accidents, not forgeries.
 */
public final class ContentChecksum {
    private static final int BLOCK_BYTES = 16 << 10;
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();
    private long position;
    private long dataEnd;
    private long sum;

    /** {@code checksum} is never 0. {@code zeroTail} counts the zero bytes at the end of the file. */
    public record Content(long checksum, long zeroTail) {}

    public static Content read(OpenFile file) throws IOException, InterruptedException {
        return read(file, ComparisonProgress.IGNORED);
    }

    /** Empty unless the path is a regular file. */
    static Optional<Content> read(Path path, ComparisonProgress progress) throws IOException {
        if (!isRegularFile(path)) {
            return Optional.empty();
        }
        try (var libc = new Libc();
                var file = OpenFile.of(libc, path)) {
            return Optional.of(read(file, progress));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + path);
        }
    }

    private static Content read(OpenFile file, ComparisonProgress progress) throws IOException, InterruptedException {
        var checksum = new ContentChecksum();
        long size = file.status().size();
        for (long position = file.nextData(0, size); position < size; position = file.nextData(position, size)) {
            ByteBuffer part = file.read(position, size);
            if (!part.hasRemaining()) {
                throw new CopyFailure("another process is changing the local copy");
            }
            checksum.add(position, part);
            position += part.limit();
            progress.advanced();
        }
        return checksum.finish(size);
    }

    /** Unlike {@link Files#isRegularFile}, reports errors such as a path that is too long. */
    private static boolean isRegularFile(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                    .isRegularFile();
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Whatever is skipped before {@code offset} counts as zeros. */
    public void add(long offset, ByteBuffer bytes) {
        skipTo(offset);
        for (int index = 0; index < bytes.limit(); ) {
            int length = Math.min(bytes.limit() - index, roomInBlock());
            ByteBuffer part = bytes.slice(index, length);
            int dataLength = lengthWithoutZeroTail(part);
            if (dataLength > 0) {
                dataEnd = position + dataLength;
            }
            addWithinBlock(part);
            index += length;
        }
    }

    public Content finish(long size) {
        skipTo(Math.ceilDiv(position, BLOCK_BYTES) * BLOCK_BYTES);
        return new Content(SplitMix.hash(sum, size) | 1, size - dataEnd);
    }

    private void skipTo(long offset) {
        while (position < offset) {
            long gap = offset - position;
            if (roomInBlock() == BLOCK_BYTES && gap >= BLOCK_BYTES) {
                position += gap - gap % BLOCK_BYTES;
            } else {
                addWithinBlock(ByteBuffer.wrap(ZEROS, 0, (int) Math.min(gap, roomInBlock())));
            }
        }
    }

    private void addWithinBlock(ByteBuffer part) {
        position += part.limit();
        first.update(part);
        second.update(part.rewind());
        if (roomInBlock() < BLOCK_BYTES) {
            return;
        }
        if (dataEnd > position - BLOCK_BYTES) {
            sum = SplitMix.hash(SplitMix.hash(sum, position), (first.getValue() << 32) | second.getValue());
        }
        first.reset();
        second.reset();
    }

    private int roomInBlock() {
        return (int) (BLOCK_BYTES - position % BLOCK_BYTES);
    }

    private static int lengthWithoutZeroTail(ByteBuffer part) {
        int length = part.limit();
        while (length >= Long.BYTES && part.getLong(length - Long.BYTES) == 0) {
            length -= Long.BYTES;
        }
        while (length > 0 && part.get(length - 1) == 0) {
            length--;
        }
        return length;
    }
}
