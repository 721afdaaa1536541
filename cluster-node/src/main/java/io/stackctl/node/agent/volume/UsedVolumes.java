package io.stackctl.node.agent.volume;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.volume.VolumeCondition;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * The engine gives a volume no identity: its creation time is a directory's ctime, and labels cannot be added later. So
 * a marker file beside _data, which the engine deletes with the volume, distinguishes the original from a replacement.
 * An entry in the daemon's data directory outlives both the volume and its marker. The entry is a directory, which gets
 * a second marker only after the volume's marker is on disk. So neither a crash nor a volume that the daemon cannot
 * access looks like a replacement.
 */
/** Remembers which volumes hold the data of tasks on this node, to notice when one disappears. */
public final class UsedVolumes {
    /** Remembers nothing. */
    public static final UsedVolumes NONE = new UsedVolumes(Optional.empty(), Optional.empty());

    private static final Logger LOG = LoggerFactory.getLogger(UsedVolumes.class);
    private static final String MARKER = "stackctl-used";

    /** Beside {@code _data}: a symbolic link, because that is created atomically, whose target is that directory's identity. */
    private static final String PIN = "stackctl-pinned";

    /** The file that names the directory in which the engine keeps its volumes. */
    private static final String ENGINE_DIRECTORY = "engine-volumes";

    /** The names that the engine accepts, all of which are safe as file names. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,254}");

    private final Optional<Path> directory;
    private final Optional<EngineVolumes> engine;
    private final AtomicLong suspicions = new AtomicLong();

    public UsedVolumes(Path directory, Optional<EngineVolumes> engine) {
        this(Optional.of(directory), engine);
    }

    private UsedVolumes(Optional<Path> directory, Optional<EngineVolumes> engine) {
        this.directory = directory;
        this.engine = engine;
    }

    public VolumeCondition condition(String name) throws RuntimeFailure {
        var entry = entry(name).filter(Files::isDirectory);
        if (entry.isEmpty()) {
            return VolumeCondition.INTACT;
        }
        var volume = engine.orElseThrow().find(name);
        if (volume.isEmpty()) {
            return VolumeCondition.MISSING;
        }
        boolean replaced = Files.exists(entry.get().resolve(MARKER))
                && marker(volume.get()).filter(Files::notExists).isPresent();
        return replaced ? VolumeCondition.REPLACED : VolumeCondition.INTACT;
    }

    /**
     * Remembers a volume that a task uses, unless it is remembered already. A failure is only logged, because it must
     * not stop the task.
     */
    public void remember(String name) {
        if (entry(name).filter(entry -> Files.notExists(entry.resolve(MARKER))).isPresent()) {
            try {
                recordAsOriginal(name);
            } catch (RuntimeFailure | IOException failure) {
                LOG.warn("cannot record that volume {} is in use: {}", name, failure.getMessage());
            }
        }
    }

    /** Records the existing volume as the original, or forgets it if the engine does not have it. */
    public void recordAsOriginal(String name) throws RuntimeFailure, IOException {
        var entry = entry(name);
        if (entry.isEmpty()) {
            return;
        }
        var volume = engine.orElseThrow().find(name).filter(EngineVolumes.Volume::onNodeDisk);
        if (volume.isEmpty()) {
            forget(name);
            return;
        }
        Files.createDirectories(entry.get());
        sync(entry.get().resolve(".."));
        var marker = marker(volume.get());
        if (marker.isPresent()) {
            Files.deleteIfExists(marker.get().resolveSibling(PIN));
            create(marker.get());
            create(entry.get().resolve(MARKER));
        }
    }

    /**
     * Remembers a volume that a restored cluster expects on this node, and returns its condition. A volume counts as
     * the original if it has files, or if tasks used it here before.
     */
    public VolumeCondition expect(String name) throws RuntimeFailure, IOException {
        var entry = entry(name);
        if (entry.isEmpty()) {
            return VolumeCondition.INTACT;
        }
        var volume = engine.orElseThrow().find(name);
        if (volume.isPresent()
                && (marker(volume.get()).isEmpty()
                        || VolumeDirectory.of(volume.get()).hasFiles())) {
            recordAsOriginal(name);
        } else {
            Files.createDirectories(entry.get());
            sync(entry.get().resolve(".."));
            create(entry.get().resolve(MARKER));
        }
        return condition(name);
    }

    /** Remembers which directory holds the volume's data, until the next {@link #recordAsOriginal}. The marker outlives that directory. */
    public static void pin(VolumeDirectory data, long identity) throws IOException {
        Path pin = data.path().resolveSibling(PIN);
        if (!Files.isSymbolicLink(pin)) {
            Files.createSymbolicLink(pin, Path.of(Long.toHexString(identity)));
            sync(pin.resolveSibling("."));
        }
    }

    public static boolean isPinnedToAnother(VolumeDirectory data, long identity) throws IOException {
        Path pin = data.path().resolveSibling(PIN);
        return Files.isSymbolicLink(pin)
                && !Files.readSymbolicLink(pin).toString().equals(Long.toHexString(identity));
    }

    /** Asks the running tasks to examine their volumes completely, because a task that is about to start has found data in one. */
    public void suspectWrites() {
        suspicions.incrementAndGet();
    }

    /** Changes with each {@link #suspectWrites}. */
    public long suspicions() {
        return suspicions.get();
    }

    /** Makes the volumes readable through {@link #offlineEngine}. */
    public void recordForEngineOutage(List<String> names) throws IOException, RuntimeFailure {
        if (directory.isPresent() && engine.isPresent()) {
            OfflineVolumes.record(directory.get().resolveSibling(ENGINE_DIRECTORY), engine.get(), names);
        }
    }

    public EngineVolumes offlineEngine() throws IOException {
        return OfflineVolumes.open(directory
                .orElseThrow(() -> new IOException("the engine is down"))
                .resolveSibling(ENGINE_DIRECTORY));
    }

    public UsedVolumes through(EngineVolumes other) {
        return new UsedVolumes(directory, Optional.of(other));
    }

    public void forget(String name) throws IOException {
        var entry = entry(name);
        if (entry.isPresent()) {
            Files.deleteIfExists(entry.get().resolve(MARKER));
            Files.deleteIfExists(entry.get());
        }
    }

    private Optional<Path> entry(String name) {
        return directory
                .filter(_ -> engine.isPresent() && NAME.matcher(name).matches())
                .map(root -> root.resolve(name));
    }

    /**
     * Returns the path of the volume's marker file; empty if the volume is not on this node's disk, or the daemon
     * cannot access it.
     */
    private static Optional<Path> marker(EngineVolumes.Volume volume) {
        try {
            return Optional.of(VolumeDirectory.of(volume).path().resolveSibling(MARKER));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static void create(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        sync(file.resolveSibling("."));
    }

    private static void sync(Path directory) throws IOException {
        try (var channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
