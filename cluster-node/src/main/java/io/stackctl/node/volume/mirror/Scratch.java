package io.stackctl.node.volume.mirror;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.volume.PrivateDirectories;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.files.SwapObstacles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A private temporary directory next to the engine's volumes, on the same file system so that reflinks and renames
 * work. It is not a volume, so no task or prune can reach it.
 */
public record Scratch(Path path) implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Scratch.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofMinutes(1);
    private static final String PREFIX = PrivateDirectories.SCRATCH_PREFIX;
    private static final String PROCESS_PREFIX = PREFIX + UUID.randomUUID() + "-";

    public static Scratch create(EngineVolumes engine) throws IOException, RuntimeFailure {
        deleteLeftovers(engine);
        return createIn(VolumeDirectory.locate(engine.directory()));
    }

    /** For data that outlives a command. If possible it is outside the volumes' directory, where a restarted engine would list it. */
    public static Scratch createLasting(EngineVolumes engine) throws IOException, RuntimeFailure {
        deleteLeftovers(engine);
        return createIn(lastingDirectory(engine));
    }

    private static Scratch createIn(Path parent) throws IOException {
        var scratch = new Scratch(Files.createTempDirectory(parent, PROCESS_PREFIX));
        try {
            PrivateDirectories.protect(scratch.path());
        } catch (IOException failure) {
            scratch.close();
            throw failure;
        }
        return scratch;
    }

    /** The parent of lasting data. A directory in it can be renamed into a volume. */
    public static Path lastingDirectory(EngineVolumes engine) throws IOException, RuntimeFailure {
        Path volumes = VolumeDirectory.locate(engine.directory());
        Path dataRoot = volumes.resolveSibling("");
        boolean sameMount = new Scratch(volumes).sharesFileSystem(dataRoot)
                && !SwapObstacles.mountsIn(volumes).contains(volumes);
        return sameMount ? dataRoot : volumes;
    }

    /** Also protects a standby store that 1.1.0 created, because this runs when the daemon starts. */
    public static void deleteLeftovers(EngineVolumes engine) throws IOException, RuntimeFailure {
        Path volumes = VolumeDirectory.locate(engine.directory());
        protectStore(volumes.resolve(PrivateDirectories.STANDBY));
        deleteLeftovers(engine, volumes);
        deleteLeftovers(engine, volumes.resolveSibling(""));
    }

    private static void protectStore(Path store) {
        if (!Files.isDirectory(store)) {
            return;
        }
        try {
            PrivateDirectories.protect(store);
        } catch (IOException failure) {
            LOG.warn("cannot protect {}: {}", store, failure.getMessage());
        }
    }

    private static void deleteLeftovers(EngineVolumes engine, Path directory) throws IOException {
        try (var entries = Files.newDirectoryStream(directory, PREFIX + "*")) {
            for (var entry : entries) {
                var name = String.valueOf(entry.getFileName());
                if (PrivateDirectories.isScratch(name) && !name.startsWith(PROCESS_PREFIX)) {
                    new Scratch(entry).close();
                    try {
                        // An engine that has restarted treats every directory here as a volume, so remove it from the
                        // engine too.
                        engine.remove(name);
                    } catch (RuntimeFailure failure) {
                        LOG.warn("cannot remove volume {}: {}", name, failure.text());
                    }
                }
            }
        }
    }

    /**
     * Fails unless, after {@code bytes} are written, the free space and inodes stay above half of the low-disk
     * threshold. That reserve is for the volumes that tasks are using.
     */
    public void requireSpace(long bytes) throws IOException {
        if (!DiskUsage.of(path).keepsReserveAfter(bytes)) {
            throw new CopyFailure("not enough disk space or inodes in " + path.getParent() + " for a temporary copy"
                    + (bytes > 0 ? " of " + Math.ceilDiv(bytes, 1 << 20) + " MiB" : "") + "; free some space");
        }
    }

    /** Aborts the work if disk space runs low, even if the cause is growth of the volumes that tasks are using. */
    public <T> T runWithSpaceCheck(SupervisedWork.Work<T> work) throws IOException, InterruptedException {
        requireSpace(0);
        return SupervisedWork.call(work, () -> requireSpace(0));
    }

    public boolean sharesFileSystem(Path other) throws IOException {
        return Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
    }

    public boolean hasReflinks() throws IOException, InterruptedException {
        var probe = Files.writeString(path.resolve(".probe"), "probe");
        var command = List.of("cp", "--reflink=always", probe.toString(), probe + "-copy");
        try {
            return ChildProcess.probe(command, PROBE_TIMEOUT).code() == 0;
        } catch (TimeoutException _) {
            // Ordinary copies work on every file system.
            return false;
        }
    }

    @Override
    public void close() {
        try {
            FileSystemCalls.delete(path);
        } catch (IOException failure) {
            LOG.warn("{}", failure.getMessage());
        }
    }
}
