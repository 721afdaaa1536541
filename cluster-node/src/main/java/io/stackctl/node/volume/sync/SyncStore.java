package io.stackctl.node.volume.sync;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.volume.PrivateDirectories;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.SwapObstacles;
import io.stackctl.node.volume.mirror.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The synced copies on this node. They are on the file system of the engine's volumes, but no task can mount them. */
public record SyncStore(EngineVolumes engine, Path root) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][\\w.-]{0,254}");

    /** The path includes the node's ID, so that a cluster that the host joins later does not delete these copies. */
    public static SyncStore of(EngineVolumes engine, NodeId node) throws IOException, RuntimeFailure {
        return new SyncStore(
                engine,
                Scratch.lastingDirectory(engine)
                        .resolve(PrivateDirectories.STANDBY)
                        .resolve(node.value()));
    }

    /** A restored cluster gets its own directory, because the existing copies may be newer than its volumes. */
    public SyncStore inLine(long line) {
        return line == 0 ? this : new SyncStore(engine, root.resolveSibling(root.getFileName() + "-" + line));
    }

    public static void requireValidName(String volume) throws IOException {
        if (!NAME.matcher(volume).matches()) {
            throw new IOException("invalid volume name: " + volume);
        }
    }

    public List<String> volumes() throws IOException {
        try (var entries = Files.list(root)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(NAME.asMatchPredicate())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private List<SyncedCopy> copies(String volume) {
        return List.of(new SyncedCopy(root.resolve(volume, "a")), new SyncedCopy(root.resolve(volume, "b")));
    }

    Optional<SyncedCopy> find(String volume, String id) throws IOException {
        for (SyncedCopy copy : copies(volume)) {
            if (copy.hasId(id)) {
                return Optional.of(copy);
            }
        }
        return Optional.empty();
    }

    /** The directory that may be overwritten while the copy with the ID {@code keep} stays intact. */
    SyncedCopy spare(String volume, String keep) throws IOException {
        List<SyncedCopy> copies = copies(volume);
        SyncedCopy spare = copies.getFirst().hasId(keep) ? copies.getLast() : copies.getFirst();
        Files.createDirectories(
                spare.directory(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        PrivateDirectories.protect(root.resolveSibling(""));
        return spare;
    }

    /** Fails if the engine has a volume of this name that a rename from the store cannot fill. */
    void requireInstallable(String name) throws IOException, RuntimeFailure {
        Optional<EngineVolumes.Volume> volume = engine.find(name);
        if (volume.isEmpty()) {
            return;
        }
        Path directory = plainDirectory(volume.get());
        Optional<String> obstacle = SwapObstacles.of(directory);
        if (obstacle.isPresent() || !new Scratch(Scratch.lastingDirectory(engine)).sharesFileSystem(directory)) {
            throw new CopyFailure("volume " + name + " " + obstacle.orElse("has its own file system")
                    + ", so a copy cannot be renamed into it");
        }
    }

    /** A directory cannot be renamed into a device or a size quota. */
    static Path plainDirectory(EngineVolumes.Volume volume) throws IOException {
        Path directory = VolumeDirectory.of(volume).path();
        if (!volume.options().isEmpty()) {
            throw new CopyFailure(
                    "volume " + volume.name() + " has driver options, which standbys and live moves do not support");
        }
        return directory;
    }

    /** Removes the volume's copies at once, and deletes their files in the background. */
    public void discard(String volume) throws IOException, RuntimeFailure {
        if (Files.exists(root.resolve(volume))) {
            Scratch trash = Scratch.createLasting(engine);
            try {
                Files.move(root.resolve(volume), trash.path().resolve(volume), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Thread.ofPlatform().daemon().name("sync-cleanup").start(trash::close);
            }
        }
    }
}
