package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.IOException;

/** Reads a volume as a tar archive, and compares the archive with the volume's files. */
public final class ArchiveReader implements AutoCloseable {
    /** Tar's exit code if files changed or vanished while it read them. */
    private static final int EXIT_FILES_CHANGED = 1;

    private final ChildProcess tar;
    private final boolean live;
    private final ArchiveComparison comparison;
    private final ArchiveParser parser;

    /** {@code live} accepts files that change while they are read, and so compares nothing. */
    public ArchiveReader(VolumeDirectory directory, boolean live, ComparisonProgress progress) throws IOException {
        this.live = live;
        this.comparison = new ArchiveComparison(directory.path(), progress);
        this.parser = new ArchiveParser(directory.path().resolveSibling(""), comparison::compare);
        this.tar = Tar.create(directory.path());
    }

    /** Fills the buffer, and returns the number of bytes; 0 at the end. */
    public int read(byte[] buffer) throws IOException {
        int length = tar.output().readNBytes(buffer, 0, buffer.length);
        if (!live) {
            parser.add(buffer, length);
        }
        return length;
    }

    /** Fails unless the archive is complete. */
    public void finish() throws IOException, InterruptedException {
        var result = tar.await();
        if (result.code() != 0 && !(live && result.code() == EXIT_FILES_CHANGED)) {
            throw new IOException("cannot read the volume: " + result.summary());
        }
        if (!live) {
            parser.finish();
            comparison.requireEqual();
        }
    }

    @Override
    public void close() throws IOException {
        tar.close();
        parser.close();
    }
}
