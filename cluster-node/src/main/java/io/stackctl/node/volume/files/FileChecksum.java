package io.stackctl.node.volume.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/** A checksum of a file's contents. It leaves out blocks of zeros, so holes cost nothing and equal written zeros. */
final class FileChecksum {
    private static final int BLOCK_BYTES = 64 << 10;
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private final CRC32C crc = new CRC32C();
    private final long size;
    private final byte[] block;
    private long blockStart;

    record Value(long size, int crc) {}

    FileChecksum(long size) {
        this.size = size;
        this.block = new byte[Math.clamp(size, 1, BLOCK_BYTES)];
    }

    /** Empty unless the path is a regular file. */
    static Optional<Value> read(Path file, ComparisonProgress progress) throws IOException {
        if (!isRegularFile(file)) {
            return Optional.empty();
        }
        try (var channel = FileChannel.open(file, LinkOption.NOFOLLOW_LINKS);
                var holes = new Holes(file)) {
            var checksum = new FileChecksum(channel.size());
            var buffer = ByteBuffer.allocate(checksum.block.length);
            long position = 0;
            while (position < checksum.size && channel.read(buffer.clear(), position) > 0) {
                checksum.add(position, buffer.flip());
                position += buffer.limit();
                progress.advanced();
                if (Arrays.equals(buffer.array(), ZEROS)) {
                    position = holes.nextData(position);
                }
            }
            return Optional.of(checksum.finish());
        }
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

    /** Adds data in the order of its positions. Whatever is skipped counts as zeros. */
    void add(long position, ByteBuffer data) {
        for (long next = position; data.hasRemaining(); ) {
            int offset = (int) (next % block.length);
            if (next - offset != blockStart) {
                endBlock();
                blockStart = next - offset;
            }
            int length = Math.min(data.remaining(), block.length - offset);
            data.get(block, offset, length);
            next += length;
        }
    }

    Value finish() {
        endBlock();
        return new Value(size, (int) crc.getValue());
    }

    private void endBlock() {
        if (!Arrays.equals(block, 0, block.length, ZEROS, 0, block.length)) {
            crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, blockStart));
            crc.update(block);
            System.arraycopy(ZEROS, 0, block, 0, block.length);
        }
    }
}
