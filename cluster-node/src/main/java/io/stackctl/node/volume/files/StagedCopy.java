package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * New data for a volume, extracted beside its directory and swapped in with one rename. The volume therefore has either
 * all of its old data or all of the new. A volume can have only one staged copy at a time.
 */
public final class StagedCopy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StagedCopy.class);

    private final VolumeDirectory volume;
    private final Path staging;
    private final Path data;
    private final ChildProcess tar;
    private boolean tarExited;

    public StagedCopy(VolumeDirectory volume) throws IOException {
        if (Files.isSymbolicLink(volume.path())) {
            throw new IOException(volume.path() + " is a symbolic link, so its data cannot be replaced atomically");
        }
        this.volume = volume;
        this.staging = volume.path().resolveSibling("stackctl-staging");
        this.data = staging.resolve("data");
        // A daemon that was killed leaves its staging directory behind.
        FileSystemCalls.delete(staging);
        Files.createDirectory(
                staging, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createDirectory(data);
        // Copy the volume's owner and mode, which apply if the archive has no entry for its root directory.
        for (var attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
            Files.setAttribute(data, attribute, Files.getAttribute(volume.path(), attribute));
        }
        this.tar = Tar.extract(data);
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

    /** Completes the extraction and syncs it to disk. Returns the directory that holds the new data. */
    public Path finish() throws IOException, InterruptedException {
        try {
            tar.input().close();
        } catch (IOException _) {
            // Tar's result, which is checked below, reports the cause.
        }
        Tar.checkExtraction(tar.await());
        FileSystemCalls.syncFileSystem(staging);
        return data;
    }

    /** Replaces the volume's data with the staged data. No container may have the volume mounted. */
    public void activate() throws IOException {
        if (volume.isEmpty()) {
            // A plain rename can replace an empty directory, and unlike an atomic exchange it works on every file
            // system.
            Files.move(data, volume.path(), StandardCopyOption.ATOMIC_MOVE);
        } else {
            FileSystemCalls.exchange(data, volume.path());
        }
        FileSystemCalls.syncFileSystem(staging);
    }

    /** Deletes the staging directory, which holds the new data or, after {@link #activate}, the old data. */
    @Override
    public void close() {
        tar.close();
        try {
            FileSystemCalls.delete(staging);
        } catch (IOException failure) {
            LOG.warn("{}", failure.getMessage());
        }
    }
}
