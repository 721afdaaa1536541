package io.stackctl.node.agent.volume;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The directory that holds the data of a volume, at the path through which this process can access it. */
public record VolumeDirectory(Path path) {
    /** The host's file system, for a daemon that runs in a container with the host's PID namespace. */
    public static final String HOST_ROOT = "/proc/1/root";

    private static final String MOVED = "stackctl-moved";

    public static VolumeDirectory of(EngineVolumes.Volume volume) throws IOException {
        if (!volume.onNodeDisk()) {
            throw new IOException("volume " + volume.name() + " is not stored by the engine (it has "
                    + (volume.local() ? "a device option" : "driver " + volume.driver())
                    + "); copy its data with the storage system's own tools");
        }
        return new VolumeDirectory(locate(volume.mountpoint()));
    }

    /** Returns the path through which this process can access a directory on the engine's host. */
    public static Path locate(String directory) throws IOException {
        return locate(directory, Files::isDirectory);
    }

    /** Like {@link #locate(String)}, for any kind of file that passes the test. */
    public static Path locate(String directory, Predicate<Path> exists) throws IOException {
        if (directory.startsWith("/")) {
            for (var root : List.of("", HOST_ROOT)) {
                var path = Path.of(root + directory);
                if (exists.test(path)) {
                    return path;
                }
            }
        }
        throw new IOException("the daemon cannot access " + directory
                + "; run it as root on the engine's host, or in a container with --privileged --pid host");
    }

    /** Whether it contains anything but directories, such as {@code lost+found} and empty mount points. */
    public boolean hasFiles() throws IOException {
        try (var found = Files.find(path.resolve("."), Integer.MAX_VALUE, (_, entry) -> !entry.isDirectory())) {
            return found.findAny().isPresent();
        } catch (UncheckedIOException failure) {
            throw new IOException("cannot read " + path + ": " + failure.getMessage(), failure);
        }
    }

    public boolean isEmpty() throws IOException {
        try (var entries = Files.list(path)) {
            return entries.findAny().isEmpty();
        }
    }

    /**
     * Exchanges this directory with that of {@code target}, an empty and unused volume. A running container keeps writing to the
     * moved directory. Once it has files, the target is no longer empty, which keeps a caller from repeating this.
     */
    public void moveTo(VolumeDirectory target) throws IOException {
        if (!isGivenUp()) {
            FileSystemCalls.exchange(path, target.path);
            target.syncParent();
            Files.write(path.resolveSibling(MOVED), new byte[0]);
            syncParent();
        }
    }

    void syncParent() throws IOException {
        DurableFiles.syncDirectory(path.resolveSibling("."));
    }

    /** Whether the data has been moved, or must never be. */
    public boolean isGivenUp() {
        return Files.exists(path.resolveSibling(MOVED));
    }

    /** The bytes on disk; empty if they cannot be counted in time. */
    public OptionalLong size(Duration timeout) throws IOException, InterruptedException {
        if (!timeout.isPositive()) {
            return OptionalLong.empty();
        }
        try (var du = ChildProcess.start(List.of("du", "--summarize", "--block-size=1", "--", path + "/"))) {
            if (!du.process().waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return OptionalLong.empty();
            }
            // Ignore the exit code and error lines: du reports files that vanish while it runs, but still prints a
            // total.
            return du.await()
                    .messages()
                    .lines()
                    .filter(line -> line.matches("[0-9]{1,18}\t.*"))
                    .mapToLong(line -> Long.parseLong(line.split("\t", 2)[0]))
                    .findFirst();
        }
    }

    /** The bytes on disk, and the newest modification time of any file or directory. */
    public record Usage(long bytes, Instant lastWrite) {}

    /** Empty if the files cannot be measured in time. */
    public Optional<Usage> usage(Duration timeout) throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        OptionalLong bytes = size(timeout);
        return bytes.isEmpty()
                ? Optional.empty()
                : LastWrite.in(path, deadline).map(time -> new Usage(bytes.getAsLong(), time));
    }
}
