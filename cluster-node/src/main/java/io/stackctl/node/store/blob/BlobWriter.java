package io.stackctl.node.store.blob;

import io.stackctl.node.store.blob.BlobRefusal.Kind;
import io.stackctl.text.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.locks.ReentrantLock;

/** Appends to one unfinished blob. Closing it without {@link #finish} keeps the bytes for the next writer. */
public final class BlobWriter implements AutoCloseable {
    private final BlobStore store;
    private final String digest;
    private final FileChannel file;
    private final MessageDigest hash = Sha256.newDigest();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile long lastWrite = System.nanoTime();
    private boolean hashed;
    private long unsynced;

    BlobWriter(BlobStore store, String digest, FileChannel file) {
        this.store = store;
        this.digest = digest;
        this.file = file;
    }

    public void write(byte[] bytes) throws IOException {
        begin();
        try {
            hashEarlierBytes();
            store.requireSpace(file.position(), bytes.length);
            var buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                file.write(buffer);
            }
            hash.update(bytes);
            unsynced += bytes.length;
            if (unsynced >= BlobLimits.SYNC_BYTES) {
                file.force(false);
                unsynced = 0;
            }
        } finally {
            end();
        }
    }

    /** Verifies the blob and stores it durably. */
    public void finish() throws IOException {
        begin();
        try {
            hashEarlierBytes();
            if (!HexFormat.of().formatHex(hash.digest()).equals(digest)) {
                store.discard(digest);
                throw new BlobRefusal(Kind.DAMAGED, "the data of layer " + digest + " does not match its digest");
            }
            file.force(true);
            store.publish(digest);
        } finally {
            end();
            close();
        }
    }

    /** Deletes the unfinished blob, to give its space back. */
    public void abandon() throws IOException {
        lock.lock();
        try {
            if (file.isOpen()) {
                store.discard(digest);
            }
        } finally {
            lock.unlock();
            close();
        }
    }

    private void begin() throws BlobRefusal {
        lock.lock();
        if (!file.isOpen()) {
            lock.unlock();
            throw new BlobRefusal(Kind.BUSY, "another transfer has taken over layer " + digest);
        }
    }

    private void end() {
        lastWrite = System.nanoTime();
        lock.unlock();
    }

    private void hashEarlierBytes() throws IOException {
        if (!hashed) {
            Channels.newInputStream(file).transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), hash));
            hashed = true;
        }
    }

    /** Closes the writer if it has been idle for this long, and returns whether it did. */
    boolean closeIfIdle(Duration idle) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            boolean stalled = System.nanoTime() - lastWrite >= idle.toNanos();
            if (stalled) {
                close();
            }
            return stalled;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException _) {
            // The next writer verifies whatever is on the disk.
        }
        store.release(digest, this);
    }
}
