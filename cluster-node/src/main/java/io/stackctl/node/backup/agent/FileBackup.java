package io.stackctl.node.backup.agent;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.files.SwapObstacles;
import io.stackctl.node.volume.files.TreeDigest;
import io.stackctl.node.volume.mirror.ConsistentCopy;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.MirrorSet;
import io.stackctl.node.volume.mirror.MirrorSummary;
import io.stackctl.node.volume.mirror.Scratch;
import io.stackctl.wire.proto.BackupProgress;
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

/** Saves the files of volumes as one snapshot. */
record FileBackup(
        ContainerRuntime runtime,
        EngineVolumes engine,
        UsedVolumes usedVolumes,

        MirrorCache cache,
        MirrorQueue queue,
        ProgressMeter progress,
        VolumeBackup command) {
    /** The prefix of the tag that holds the {@link TreeDigest} of a snapshot's directory. */
    static String treeTag(String directory) {
        return BackupSnapshot.tag("tree", directory + ":");
    }

    BackupResult run() throws IOException, RuntimeFailure, InterruptedException {
        var directories = directories();
        try {
            return BackupResult.newBuilder()
                    .setSnapshot(saveConsistently(directories))
                    .build();
        } catch (CopyFailure failure) {
            if (!command.getLiveFallback()) {
                throw failure;
            }
            return BackupResult.newBuilder()
                    .setSnapshot(saveWithoutPausing(MirrorSet.measure(directories)))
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
                    .blockingReason(name, node)
                    .map(Advice::text);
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

    private String saveConsistently(Map<String, Path> directories)
            throws IOException, RuntimeFailure, InterruptedException {
        progress.begin(BackupProgress.Phase.COPYING, 0);
        try (var entry = queue.enter()) {
            MirrorSet set = awaitMirrors(directories, entry);
            try {
                return set.scratch().runWithSpaceCheck(() -> saveCopy(set));
            } finally {
                cache.release(set);
            }
        }
    }

    /** A backup that has passed a stalled upload may have no room until that upload releases its mirrors. */
    private MirrorSet awaitMirrors(Map<String, Path> directories, MirrorQueue.Entry entry)
            throws IOException, RuntimeFailure, InterruptedException {
        if (entry.isFirst()) {
            return acquireMirrors(directories);
        }
        try {
            return acquireMirrors(directories);
        } catch (CopyFailure _) {
            entry.awaitEarlier(BackupLimits.MIRROR_WAIT);
            return acquireMirrors(directories);
        }
    }

    private MirrorSet acquireMirrors(Map<String, Path> directories)
            throws IOException, RuntimeFailure, InterruptedException {
        MirrorSet set = cache.acquire(engine, directories, MirrorCache.Use.BACKUP);
        try {
            progress.begin(BackupProgress.Phase.COPYING, cache.requireRoomToFill(set));
            return set;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            cache.release(set);
            throw failure;
        }
    }

    private String saveCopy(MirrorSet set) throws IOException, RuntimeFailure, InterruptedException {
        var copy = new ConsistentCopy(
                runtime,
                engine,
                cache.pauseLock(),
                set.mirrors(),
                Duration.ofMillis(command.getMaxPauseMillis()),
                "raise the limit in x-backup, or back up a dump",
                progress::add);
        var result = SupervisedWork.call(
                copy::take,
                SupervisedWork.deadline(
                        BackupLimits.COPY_TIMEOUT,
                        "the local copy did not finish in " + BackupLimits.COPY_TIMEOUT.toHours() + " hours"));
        // Check the volumes again: one may have been replaced during the copy.
        var names = List.copyOf(directories().keySet());
        var tags = new ArrayList<>(command.getTagsList());
        long size = 0;
        for (var volume : set.finish().entrySet()) {
            MirrorSummary summary = volume.getValue();
            tags.add(treeTag(volume.getKey()) + summary.digest());
            tags.add(BackupSnapshot.tag("disk", volume.getKey() + ":" + summary.diskBytes()));
            size += summary.bytes();
        }
        tags.add(BackupSnapshot.tag(BackupSnapshot.PAUSE, result.pause().toMillis()));
        return beginUpload(size)
                .withCache(cache.resticCache(engine))
                .backupChanged(set.scratch().path(), names, BackupCommands.tags(tags, result.time(), size));
    }

    private Restic beginUpload(long size) {
        progress.begin(BackupProgress.Phase.UPLOADING, size);
        return new Restic(command.getRepository()).withProgress(progress::set);
    }

    /** A live backup reads a bind mount of the directory, in which a nested mount would be an empty directory. */
    private static void requireNoNestedMount(Path directory) throws IOException {
        for (Path mount : SwapObstacles.mountsIn(directory)) {
            if (!mount.equals(directory)) {
                throw new IOException(
                        "no consistent copy could be made, and a live backup would omit the file system at " + mount
                                + "; make it a volume of its own");
            }
        }
    }

    private String saveWithoutPausing(long size) throws IOException, RuntimeFailure, InterruptedException {
        for (Path directory : directories().values()) {
            requireNoNestedMount(directory);
        }
        var tags = new ArrayList<>(command.getTagsList());
        tags.add(BackupSnapshot.LIVE);
        try (var scratch = Scratch.create(engine)) {
            return beginUpload(size)
                    .backupLive(scratch.path(), directories(), BackupCommands.tags(tags, Instant.now(), size));
        }
    }
}
