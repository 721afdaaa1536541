package io.stackctl.node.volume.files;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The offsets and lengths of a file's data regions: first added, then read once. A long map overflows to disk. */
final class SparseMap implements AutoCloseable {
    private static final int MAX_MEMORY_BYTES = 4 << 20;

    private final Path directory;
    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_MEMORY_BYTES);
    private Optional<FileChannel> overflow = Optional.empty();
    private long unread;

    SparseMap(Path directory) {
        this.directory = directory;
    }

    long unread() {
        return unread;
    }

    void add(long number) throws IOException {
        if (!buffer.hasRemaining()) {
            flush();
        }
        buffer.putLong(number);
        unread++;
    }

    private void flush() throws IOException {
        if (overflow.isEmpty()) {
            // The file is unlinked as soon as it is open, so a crash does not leave the map behind.
            overflow = Optional.of(FileChannel.open(
                    Files.createTempFile(directory, "stackctl-sparse", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE));
        }
        buffer.flip();
        while (buffer.hasRemaining()) {
            overflow.get().write(buffer);
        }
        buffer.clear();
    }

    void beginReading() throws IOException {
        if (overflow.isPresent()) {
            flush();
            overflow.get().position(0);
        }
        buffer.flip();
    }

    long next() throws IOException {
        while (buffer.remaining() < Long.BYTES) {
            if (overflow.orElseThrow().read(buffer.compact()) < 0) {
                throw new EOFException("a temporary file in " + directory + " is incomplete; check the disk");
            }
            buffer.flip();
        }
        unread--;
        return buffer.getLong();
    }

    void clear() throws IOException {
        close();
        overflow = Optional.empty();
        buffer.clear();
        unread = 0;
    }

    @Override
    public void close() throws IOException {
        if (overflow.isPresent()) {
            overflow.get().close();
        }
    }
}
