package io.stackctl.node.backup.agent;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.files.TreeDigest;
import io.stackctl.wire.proto.BackupResult;
import io.stackctl.wire.proto.VolumeBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;

/** Saves the files of volumes as one snapshot. */
record FileBackup(
        ContainerRuntime runtime, EngineVolumes engine, UsedVolumes usedVolumes, Lock pauseLock, VolumeBackup command) {
    /** The prefix of the tag that holds the {@link TreeDigest} of a snapshot's directory. */
    static String treeTag(String directory) {
        return BackupSnapshot.tag("tree", directory + ":");
    }

    BackupResult run() throws IOException, RuntimeFailure, InterruptedException {
        var directories = directories();
        long size = 0;
        for (var directory : directories.values()) {
            size += new VolumeDirectory(directory)
                    .size(BackupLimits.MEASURE_TIMEOUT)
                    .orElse(0);
        }
        try (var scratch = Scratch.create(engine)) {
            scratch.requireSpace(0);
            scratch.requireSpace(scratch.hasReflinks() ? 0 : size);
            return BackupResult.newBuilder()
                    .setSnapshot(scratch.runWithSpaceCheck(() -> saveCopy(directories, scratch.path())))
                    .build();
        } catch (CopyFailure failure) {
            if (!command.getLiveFallback()) {
                throw failure;
            }
            return BackupResult.newBuilder()
                    .setSnapshot(saveWithoutPausing(size))
                    .addWarnings("the files were saved while in use and may be inconsistent: " + failure.getMessage())
                    .build();
        }
    }

    private Map<String, Path> directories() throws IOException, RuntimeFailure {
        var directories = new TreeMap<String, Path>();
        var node = runtime.describe().hostname();
        for (var name : command.getVolumesList()) {
            var obstacle = usedVolumes
                    .condition(BackupCommands.requireValidFileName(name))
                    .blockingReason(name, node);
            if (obstacle.isPresent()) {
                throw new IOException(obstacle.get());
            }
            directories.put(
                    name,
                    VolumeDirectory.of(engine.find(name)
                                    .orElseThrow(() -> new IOException("node " + node + " has no volume " + name)))
                            .path());
        }
        return directories;
    }

    private String saveCopy(Map<String, Path> directories, Path scratch)
            throws IOException, RuntimeFailure, InterruptedException {
        var mirrors = new TreeMap<String, Mirror>();
        for (var volume : directories.entrySet()) {
            mirrors.put(volume.getKey(), new Mirror(volume.getValue(), scratch.resolve(volume.getKey())));
        }
        var copy =
                new ConsistentCopy(runtime, engine, pauseLock, mirrors, Duration.ofMillis(command.getMaxPauseMillis()));
        var result = SupervisedWork.call(
                copy::take,
                SupervisedWork.deadline(
                        BackupLimits.COPY_TIMEOUT,
                        "the local copy did not finish in " + BackupLimits.COPY_TIMEOUT.toHours() + " hours"));
        // Check the volumes again: one may have been replaced during the copy.
        var names = List.copyOf(directories().keySet());
        var tags = new ArrayList<>(command.getTagsList());
        long size = 0;
        for (var name : names) {
            var tree = TreeDigest.read(scratch.resolve(name));
            tags.add(treeTag(name) + tree.value());
            size += tree.bytes();
        }
        tags.add(BackupSnapshot.tag(BackupSnapshot.PAUSE, result.pause().toMillis()));
        return new Restic(command.getRepository())
                .backup(scratch, names, BackupCommands.tags(tags, result.time(), size));
    }

    private String saveWithoutPausing(long size) throws IOException, RuntimeFailure, InterruptedException {
        var tags = new ArrayList<>(command.getTagsList());
        tags.add(BackupSnapshot.LIVE);
        try (var scratch = Scratch.create(engine)) {
            return new Restic(command.getRepository())
                    .backupLive(scratch.path(), directories(), BackupCommands.tags(tags, Instant.now(), size));
        }
    }
}
