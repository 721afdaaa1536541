package io.stackctl.node.store;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * Syncs a large file to disk as it is written. A single sync at the end would make small writes to the same disk, such
 * as Raft log entries, wait behind hundreds of megabytes.
 */
final class SyncingFileOutput extends OutputStream {
    private static final long SYNC_AFTER_BYTES = 4 << 20;

    private final FileOutputStream file;
    private long unsyncedBytes;

    SyncingFileOutput(Path path) throws IOException {
        file = new FileOutputStream(path.toFile());
    }

    @Override
    public void write(int value) throws IOException {
        file.write(value);
        recordWrite(1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        file.write(bytes, offset, length);
        recordWrite(length);
    }

    private void recordWrite(int length) throws IOException {
        unsyncedBytes += length;
        if (unsyncedBytes >= SYNC_AFTER_BYTES) {
            file.getChannel().force(false);
            unsyncedBytes = 0;
        }
    }

    /** Returns once all data and the file's length are on disk. */
    void force() throws IOException {
        file.getChannel().force(true);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
