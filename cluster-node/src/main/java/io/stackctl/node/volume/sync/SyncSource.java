package io.stackctl.node.volume.sync;

import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.CopyPacer;
import io.stackctl.node.volume.mirror.ConsistentCopy;
import io.stackctl.node.volume.mirror.Mirror;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.MirrorSet;
import io.stackctl.node.volume.mirror.MirrorSummary;
import io.stackctl.node.volume.mirror.PageSource;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.volume.VolumeCondition;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.SyncOffer;
import io.stackctl.wire.proto.SyncSend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The sending end of a sync. Rsync reads only mirrors, which no container can change while it runs. */
public record SyncSource(ContainerRuntime runtime, EngineVolumes engine, UsedVolumes used, MirrorCache cache) {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** For the final copy while the engine is down. */
    public SyncSource withoutEngine() throws IOException {
        EngineVolumes offline = used.offlineEngine();
        return new SyncSource(runtime, offline, used.through(offline), cache);
    }

    /** Returns true only if the command asks for the check, and no container could write the volumes before or after the copy. */
    public boolean send(List<String> volumes, SyncSend command, SyncTunnel tunnel)
            throws IOException, RuntimeFailure, InterruptedException {
        Rsync.requireInstalled();
        SyncSend.Pass pass = command.getPass();
        Map<String, Path> directories = directories(volumes, pass);
        if (pass == SyncSend.Pass.CONSISTENT) {
            used.recordForEngineOutage(volumes);
        } else if (pass == SyncSend.Pass.FINAL) {
            directories.values().forEach(HandoverMarker::write);
        }
        boolean noWritersBefore = command.getCheckWriters() && VolumeWriters.areKnownAbsent(engine, volumes);
        MirrorSet set = cache.acquire(engine, directories, MirrorCache.Use.SYNC);
        try {
            var _ = cache.requireRoomToFill(set);
            Map<String, MirrorSummary> summaries = set.scratch()
                    .runWithSpaceCheck(() -> CopyPacer.run(pass == SyncSend.Pass.CONSISTENT, () -> update(set, pass)));
            if (!directories(volumes, pass).equals(directories)) {
                throw new IOException("a volume was created or removed during the copy");
            }
            for (String name : volumes) {
                Mirror mirror = set.mirrors().get(name);
                if (mirror == null) {
                    tunnel.send(SyncOffer.newBuilder()
                            .setAbsent(true)
                            .setEmpty(true)
                            .build()
                            .toByteString());
                    // Closing the tunnel before the target has confirmed this could drop the offer.
                    var _ = tunnel.receive();
                } else {
                    sendVolume(
                            mirror,
                            offer(name, mirror, Objects.requireNonNull(summaries.get(name)), pass),
                            command,
                            tunnel);
                }
            }
            requireStoppedIfFinal(volumes, pass);
        } finally {
            set.markSynced();
            cache.release(set);
        }
        if (pass == SyncSend.Pass.FINAL) {
            // The services are stopped, so the move does not wait for this.
            Thread.ofPlatform().daemon().name("sync-cleanup").start(() -> volumes.forEach(cache::discard));
        }
        return noWritersBefore && VolumeWriters.areKnownAbsent(engine, volumes);
    }

    /** Omits the volumes that no task has created yet. Fails if one was lost, so that its standby keeps the data. */
    private Map<String, Path> directories(List<String> volumes, SyncSend.Pass pass) throws IOException, RuntimeFailure {
        requireStoppedIfFinal(volumes, pass);
        var directories = new TreeMap<String, Path>();
        for (String name : volumes) {
            VolumeCondition condition = used.condition(name);
            if (condition != VolumeCondition.INTACT) {
                throw new IOException("volume " + name
                        + (condition == VolumeCondition.MISSING ? " has disappeared" : " was deleted and created again")
                        + ", so it is not copied");
            }
            Optional<EngineVolumes.Volume> volume = engine.find(name);
            if (volume.isPresent()) {
                Path directory = SyncStore.plainDirectory(volume.get());
                requireSameDirectory(name, new VolumeDirectory(directory), pass);
                directories.put(name, directory);
            }
        }
        return directories;
    }

    /** A database initializes a replaced directory within seconds, and a new target has no copy with which to compare it. */
    private void requireSameDirectory(String name, VolumeDirectory directory, SyncSend.Pass pass)
            throws IOException, RuntimeFailure {
        long identity = Mirror.lastingIdentity(directory.path());
        if (UsedVolumes.isPinnedToAnother(directory, identity)) {
            throw new IOException("the directory of volume " + name
                    + " was replaced; give up its new contents and switch to its standby with `stackctl volume promote --force "
                    + name
                    + "`, or give up the standby's data and accept the new contents with `stackctl volume move --use-existing "
                    + name + " "
                    + runtime.describe().hostname() + "`");
        }
        if (pass == SyncSend.Pass.CONSISTENT) {
            UsedVolumes.pin(directory, identity);
        }
    }

    private void requireStoppedIfFinal(List<String> volumes, SyncSend.Pass pass) throws IOException, RuntimeFailure {
        if (pass == SyncSend.Pass.FINAL) {
            for (String name : volumes) {
                CopyInstallation.requireUnused(engine, name);
            }
        }
    }

    private Map<String, MirrorSummary> update(MirrorSet set, SyncSend.Pass pass)
            throws IOException, RuntimeFailure, InterruptedException {
        var copy = new ConsistentCopy(
                runtime,
                engine,
                cache.pauseLock(),
                set.mirrors(),
                MAX_PAUSE,
                "use a file system with reflinks, or the application's own replication",
                _ -> {});
        switch (pass) {
            case PRELIMINARY -> copy.approximate();
            case FINAL -> copy.takeStopped();
            case CONSISTENT, UNRECOGNIZED -> copy.take();
        }
        return set.finish();
    }

    private SyncOffer offer(String name, Mirror mirror, MirrorSummary summary, SyncSend.Pass pass)
            throws IOException, RuntimeFailure {
        Optional<EngineVolumes.Volume> volume = engine.find(name);
        if (volume.isEmpty() || mirror.isSourceGone()) {
            throw new IOException("volume " + name + " was removed or replaced during the copy");
        }
        Path data = SyncStore.plainDirectory(volume.get());
        Lineage lineage = pass == SyncSend.Pass.FINAL ? Lineage.ofSuccessor(data) : Lineage.of(data);
        return SyncOffer.newBuilder()
                .addAllLineage(lineage.sources())
                .addAllLabels(Pairs.toMessages(volume.get().labels()))
                .setTree(summary.digest())
                .setDiskBytes(summary.diskBytes())
                .setLargestFile(summary.largestFile())
                .setHoles(summary.sparse())
                .setChecksums(true)
                .setEmpty(new VolumeDirectory(mirror.directory()).isEmpty())
                .setIdentity(Mirror.lastingIdentity(data))
                .build();
    }

    private static void sendVolume(Mirror mirror, SyncOffer offer, SyncSend command, SyncTunnel tunnel)
            throws IOException, RuntimeFailure, InterruptedException {
        var pages = new PageSource(mirror.directory());
        tunnel.send(offer.toBuilder()
                .addAllPagedFiles(command.getPagedFiles() ? pages.selectFiles() : List.of())
                .build()
                .toByteString());
        Path stamps = mirror.directory().resolveSibling(".stamps");
        mirror.writeStamps(stamps);
        try (var input = Files.newInputStream(stamps)) {
            tunnel.sendAll(input);
        }
        tunnel.send(SyncTunnel.END_OF_SECTION);
        var _ = CopyPacer.run(command.getPass() == SyncSend.Pass.CONSISTENT, () -> {
            pages.serve(tunnel);
            return true;
        });
        var unconfirmed = new AtomicBoolean();
        try {
            Rsync.send(mirror.directory(), tunnel, () -> unconfirmed.set(true));
            unconfirmed.set(false);
        } finally {
            if (unconfirmed.get()) {
                // The target may have found a difference that stems from the mirror.
                mirror.invalidate();
            }
        }
    }
}
