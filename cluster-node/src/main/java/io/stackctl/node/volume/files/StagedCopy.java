package io.stackctl.node.volume.files;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.io.DiskUsage;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The new data of a move, an import, a promotion or a restore. It is written to a private directory, verified, and swapped in with
 * one rename, so the target has either all of its old data or all of the new.
 */
public final class StagedCopy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StagedCopy.class);

    private final Path staging;
    private final Path data;

    /** Creates the directory {@code staging}. The caller writes the new data to its entry {@code name}. */
    public StagedCopy(Path staging, String name) throws IOException {
        this(staging, staging.resolve(name));
        // A daemon that was killed leaves its staging directory behind.
        FileSystemCalls.delete(staging);
        Files.createDirectory(
                staging, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private StagedCopy(Path staging, Path data) {
        this.staging = staging;
        this.data = data;
    }

    /** Data that is already complete, in a private directory. A caller that keeps that directory does not close the result. */
    public static StagedCopy existing(Path data) {
        return new StagedCopy(data.resolveSibling(""), data);
    }

    /** Stages beside the volume's directory. A volume can have only one such copy at a time. */
    public static StagedCopy beside(VolumeDirectory volume) throws IOException {
        requireSwappable(volume);
        return new StagedCopy(volume.path().resolveSibling("stackctl-staging"), "data");
    }

    public Path directory() {
        return staging;
    }

    public Path data() {
        return data;
    }

    /** Fails if the disk no longer has the reserve of the running services. */
    public void requireReserve() throws IOException {
        if (!DiskUsage.of(staging).keepsReserveAfter(0)) {
            throw new IOException(
                    "No space left on device for the new data in " + staging.getParent()
                            + ", apart from a reserve for the running services; free some space or inodes, for example by removing earlier copies that `stackctl volume ls` lists");
        }
    }

    /** Syncs the data to disk. Returns its digest, which the caller compares with the source's. */
    public TreeDigest seal() throws IOException {
        FileSystemCalls.syncFileSystem(staging);
        return TreeDigest.read(data);
    }

    /** Replaces the target's data, and deletes it on {@link #close}. No container may have the target mounted. */
    public void activate(VolumeDirectory target) throws IOException {
        requireSwappable(target);
        if (Files.notExists(target.path()) || target.isEmpty()) {
            // Unlike an atomic exchange, a plain rename works on every file system.
            Files.move(data, target.path(), StandardCopyOption.ATOMIC_MOVE);
        } else {
            FileSystemCalls.exchange(data, target.path());
        }
        FileSystemCalls.syncFileSystem(staging);
    }

    /**
     * Replaces the target's data, and keeps it in {@code kept}, which must be empty or absent. The old data never
     * passes through the staging directory, so no cleanup after a crash can delete it.
     */
    public void activateKeeping(VolumeDirectory target, VolumeDirectory kept) throws IOException {
        requireSwappable(target);
        activate(kept);
        try {
            FileSystemCalls.exchange(kept.path(), target.path());
        } catch (IOException failure) {
            Files.move(kept.path(), data, StandardCopyOption.ATOMIC_MOVE);
            throw failure;
        }
        FileSystemCalls.syncFileSystem(staging);
    }

    /** Fills a target that cannot be swapped. This is not atomic, so the target must have no files to lose. */
    public void copyInto(VolumeDirectory target) throws IOException {
        try (var cp = ChildProcess.start(List.of("cp", "--archive", "--", data + "/.", target.path() + "/"))) {
            var result = cp.join();
            if (result.code() != 0) {
                throw new IOException("cannot copy the data to " + target.path() + ": " + result.summary());
            }
        }
        FileSystemCalls.syncFileSystem(target.path());
        for (Path mount : SwapObstacles.mountsIn(target.path())) {
            FileSystemCalls.syncFileSystem(mount);
        }
        requireCopiedTo(target);
    }

    void requireCopiedTo(VolumeDirectory target) throws IOException {
        Files.walkFileTree(data, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Path copy = target.path().resolve(data.relativize(file));
                if (!ContentChecksum.read(file, ComparisonProgress.IGNORED)
                        .equals(ContentChecksum.read(copy, ComparisonProgress.IGNORED))) {
                    throw new IOException("the contents of " + copy
                            + " differ from the original; check the disk, delete the files in " + target.path()
                            + ", and try again");
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private static void requireSwappable(VolumeDirectory target) throws IOException {
        Optional<String> obstacle = SwapObstacles.of(target.path());
        if (obstacle.isPresent()) {
            throw new IOException(target.path() + " " + obstacle.get() + ", so its data cannot be replaced atomically");
        }
    }

    @Override
    public void close() {
        try {
            FileSystemCalls.delete(staging);
        } catch (IOException failure) {
            LOG.warn("{}", failure.getMessage());
        }
    }
}
