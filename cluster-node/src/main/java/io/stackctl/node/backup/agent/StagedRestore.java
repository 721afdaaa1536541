package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.TreeDigest;
import io.stackctl.spec.Namespace;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Restores a volume in two steps. {@link #stage} downloads the data to a temporary directory, and neither changes nor
 * creates the volume. {@link #activate} moves the data into the volume.
 */
record StagedRestore(EngineVolumes engine, UsedVolumes usedVolumes, Scratch scratch, VolumeRestore command) {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    void stage() throws IOException, RuntimeFailure, InterruptedException {
        requireReplaceable();
        var directory = BackupCommands.requireValidFileName(command.getDirectory());
        var tree = scratch.runWithSpaceCheck(() -> {
            new Restic(command.getRepository())
                    .restore(
                            command.getSnapshot(),
                            List.of(directory),
                            scratch.path().resolve("restored"));
            if (!Files.isDirectory(data(), LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("the snapshot has no directory " + directory + "; choose another backup");
            }
            return TreeDigest.read(data());
        });
        var prefix = FileBackup.treeTag(directory);
        if (command.getTagsList().stream()
                .anyMatch(tag -> tag.startsWith(prefix) && !tag.equals(prefix + tree.value()))) {
            throw new IOException(
                    "the restored names, sizes, owners or modes of " + directory
                            + " differ from those that were saved; choose another backup, or examine this one with `restic restore`");
        }
        FileSystemCalls.syncFileSystem(scratch.path());
    }

    private void requireReplaceable() throws IOException, RuntimeFailure {
        var name = BackupCommands.requireValidFileName(command.getName());
        var existing = engine.find(name);
        var options = existing.map(EngineVolumes.Volume::options)
                .orElseGet(() -> Pairs.fromMessages(command.getOptionsList()));
        boolean onSeparateStorage = options.containsKey("size") || options.containsKey("device");
        if (existing.isPresent()) {
            var volume = VolumeDirectory.of(existing.get());
            onSeparateStorage |= Files.isSymbolicLink(volume.path()) || !scratch.sharesFileSystem(volume.path());
            if (!volume.isEmpty()
                    && engine.list().stream()
                                    .filter(other -> other.name().startsWith(replacedPrefix()))
                                    .count()
                            >= BackupLimits.MAX_REPLACED_COPIES) {
                throw new IOException("the node already keeps " + BackupLimits.MAX_REPLACED_COPIES + " volumes named "
                        + replacedPrefix() + "*; remove some with `stackctl volume rm`");
            }
        }
        if (onSeparateStorage) {
            throw new IOException(
                    "volume " + name
                            + " is a symbolic link or has its own file system or quota, so its data cannot be replaced atomically; use `restic restore`");
        }
    }

    /** Returns the volume that holds the replaced data, if there was any. */
    Optional<String> activate() throws IOException, RuntimeFailure {
        var name = command.getName();
        for (var user : engine.mountingContainers(name)) {
            if (user.running()) {
                throw new IOException("volume " + name + " is in use by " + (user.isTask() ? "task " : "container ")
                        + user.name() + "; stop it first");
            }
        }
        var labels = Pairs.fromMessages(command.getLabelsList());
        var existing = engine.find(name);
        Optional<String> replacedVolume = Optional.empty();
        if (existing.isEmpty()) {
            create(name, labels, Pairs.fromMessages(command.getOptionsList()));
        } else if (VolumeDirectory.of(existing.get()).isEmpty()) {
            Files.move(data(), VolumeDirectory.of(existing.get()).path(), StandardCopyOption.ATOMIC_MOVE);
        } else {
            labels.putAll(existing.get().labels());
            labels.keySet().retainAll(Set.of(Namespace.LABEL));
            replacedVolume = Optional.of(swap(VolumeDirectory.of(existing.get()), labels));
        }
        FileSystemCalls.syncFileSystem(scratch.path());
        usedVolumes.recordAsOriginal(name);
        return replacedVolume;
    }

    /**
     * Creates a second volume with the restored data and then exchanges the two directories, so that the old data is in
     * a volume at every moment. Returns the second volume's name.
     */
    private String swap(VolumeDirectory volume, Map<String, String> labels) throws IOException, RuntimeFailure {
        var time = Instant.now();
        while (engine.find(replacedPrefix() + TIMESTAMP.format(time)).isPresent()) {
            time = time.plusSeconds(1);
        }
        var replacedVolume = replacedPrefix() + TIMESTAMP.format(time);
        var path = create(replacedVolume, labels, Map.of());
        try {
            FileSystemCalls.syncFileSystem(path);
            FileSystemCalls.exchange(path, volume.path());
        } catch (IOException failure) {
            engine.remove(replacedVolume);
            throw failure;
        }
        return replacedVolume;
    }

    /** Creates a volume with the restored data. */
    private Path create(String name, Map<String, String> labels, Map<String, String> options)
            throws IOException, RuntimeFailure {
        var volume = VolumeDirectory.of(engine.ensure(name, labels, options));
        try {
            return Files.move(data(), volume.path(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            if (volume.isEmpty()) {
                engine.remove(name);
            }
            throw failure;
        }
    }

    private String replacedPrefix() {
        return command.getName() + ".replaced-";
    }

    private Path data() {
        return scratch.path().resolve("restored").resolve(command.getDirectory());
    }
}
