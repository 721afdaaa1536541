package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Extracts a tar archive into a staged copy. */
public final class ArchiveWriter implements AutoCloseable {
    private final ChildProcess tar;
    private boolean tarExited;

    public ArchiveWriter(StagedCopy staged, VolumeDirectory volume) throws IOException {
        Files.createDirectory(staged.data());
        // Copy the volume's owner and mode, which apply if the archive has no entry for its root directory.
        for (var attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
            Files.setAttribute(staged.data(), attribute, Files.getAttribute(volume.path(), attribute));
        }
        this.tar = Tar.extract(staged.data());
    }

    /** Extracts the next part of the archive. */
    public void write(byte[] part) throws IOException, InterruptedException {
        if (tarExited) {
            return;
        }
        try {
            tar.input().write(part);
        } catch (IOException _) {
            // Tar has failed, or has reached the end marker and does not read the padding.
            tarExited = true;
            Tar.checkExtraction(tar.await());
        }
        // Fail at the first error message: on a full disk, tar would read the rest of the archive before it exits.
        if (tar.diagnosticOutput().contains(": Cannot ")) {
            Tar.checkExtraction(new ChildProcess.Result(2, tar.diagnosticOutput()));
        }
    }

    /** Completes the extraction. */
    public void finish() throws IOException, InterruptedException {
        try {
            tar.input().close();
        } catch (IOException _) {
            // Tar's result, which is checked below, reports the cause.
        }
        Tar.checkExtraction(tar.await());
    }

    @Override
    public void close() {
        tar.close();
    }
}
