package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.IOException;

/** Reads a volume as a tar archive. */
public final class ArchiveReader implements AutoCloseable {
    /** Tar's exit code if files changed or vanished while it read them. */
    private static final int EXIT_FILES_CHANGED = 1;

    private final ChildProcess tar;

    public ArchiveReader(VolumeDirectory directory) throws IOException {
        this.tar = Tar.create(directory.path());
    }

    /** Fills the buffer, and returns the number of bytes; 0 at the end. */
    public int read(byte[] buffer) throws IOException {
        return tar.output().readNBytes(buffer, 0, buffer.length);
    }

    /** Fails unless the archive is complete. {@code live} accepts files that changed while they were read. */
    public void finish(boolean live) throws IOException, InterruptedException {
        var result = tar.await();
        if (result.code() != 0 && !(live && result.code() == EXIT_FILES_CHANGED)) {
            throw new IOException("cannot read the volume: " + result.summary());
        }
    }

    @Override
    public void close() {
        tar.close();
    }
}
