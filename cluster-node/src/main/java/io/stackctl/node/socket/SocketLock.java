package io.stackctl.node.socket;

import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Ensures that only one daemon uses a local socket. The kernel releases the lock however the process exits. Without the
 * lock, a second daemon would replace the socket file and leave the first daemon running but unreachable.
 */
final class SocketLock implements AutoCloseable {
    private final FileChannel file;

    private SocketLock(FileChannel file) {
        this.file = file;
    }

    /**
     * Acquires the lock.
     *
     * @throws StoreException if another daemon holds the lock; the message includes its process ID
     */
    static SocketLock acquire(Path socket) throws StoreException {
        var path = socket.resolveSibling(socket.getFileName() + ".lock");
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            var file = FileChannel.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw new StoreException("another stackctl daemon (process "
                        + Files.readString(path).strip() + ") is already using " + socket
                        + "; stop it, or choose a different --run-dir");
            }
            var pid = Long.toString(ProcessHandle.current().pid());
            file.truncate(0);
            file.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)));
            return new SocketLock(file);
        } catch (IOException e) {
            throw new StoreException("cannot lock " + path + ": " + e.getMessage(), e);
        }
    }

    /** Releases the lock but keeps the file, because another daemon may already have opened it. */
    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
