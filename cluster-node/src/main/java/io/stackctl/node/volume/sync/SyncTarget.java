package io.stackctl.node.volume.sync;

import com.google.protobuf.ByteString;
import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.CopyPacer;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.files.TreeDigest;
import io.stackctl.node.volume.mirror.CopyBaseline;
import io.stackctl.node.volume.mirror.CopyUpdate;
import io.stackctl.node.volume.mirror.MirrorCache;
import io.stackctl.node.volume.mirror.MirrorSummary;
import io.stackctl.node.volume.mirror.SyncTunnel;
import io.stackctl.text.ByteSizes;
import io.stackctl.wire.proto.SyncOffer;
import io.stackctl.wire.proto.SyncReceive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The receiving end of a sync. It updates each volume's spare copy in place, and never writes to the copy that it must keep. */
public record SyncTarget(SyncStore store, MirrorCache cache, List<String> volumes, SyncReceive command) {
    /** Fails before the source does any work. */
    public void requirePossible() throws IOException, RuntimeFailure, InterruptedException {
        if (command.getKeepCount() != volumes.size()) {
            throw new IOException("the leader did not say which copy of each volume to keep; upgrade the managers");
        }
        Rsync.requireInstalled();
        for (String name : volumes) {
            store.requireInstallable(name);
        }
    }

    /** When this returns, all volumes are verified and on disk. */
    public void receive(SyncTunnel tunnel) throws IOException, InterruptedException {
        var received = new LinkedHashMap<SyncedCopy, SyncOffer>();
        for (String name : volumes) {
            SyncOffer offer = SyncOffer.parseFrom(tunnel.receive());
            String keep = command.getKeep(volumes.indexOf(name));
            Optional<SyncedCopy> kept = store.find(name, keep);
            if (kept.isPresent()) {
                requireNotLost(name, offer, kept.get().seal().orElseThrow().getOffer());
            }
            SyncedCopy spare = store.spare(name, keep);
            received.put(
                    spare, offer.getAbsent() ? clear(spare, offer) : receiveVolume(name, offer, spare, kept, tunnel));
            // This tells the source that all of its messages have arrived.
            tunnel.send(SyncTunnel.END_OF_SECTION);
        }
        FileSystemCalls.syncFileSystem(store.root());
        for (var copy : received.entrySet()) {
            copy.getKey().sealAs(command.getCopy(), copy.getValue());
        }
    }

    /** Catches a source that has lost its own records along with the volume. */
    private void requireNotLost(String name, SyncOffer offer, SyncOffer kept) throws IOException {
        boolean replaced = offer.getAbsent() || offer.getIdentity() != kept.getIdentity();
        if (command.getSameSource() && replaced && offer.getEmpty() && !kept.getEmpty()) {
            throw new IOException("the source has lost the files of volume " + name
                    + ", so the standby is kept; give up the writes since that copy and switch to it with `stackctl volume promote --force "
                    + name
                    + "`, or give up its data with `stackctl volume rm --node NODE " + name + "`");
        }
    }

    private static SyncOffer clear(SyncedCopy spare, SyncOffer offer) throws IOException {
        spare.unseal();
        FileSystemCalls.delete(spare.data());
        Files.createDirectory(spare.data());
        Files.setPosixFilePermissions(spare.data(), PosixFilePermissions.fromString("rwxr-xr-x"));
        return offer.toBuilder().setTree(TreeDigest.read(spare.data()).value()).build();
    }

    private SyncOffer receiveVolume(
            String name, SyncOffer offer, SyncedCopy spare, Optional<SyncedCopy> kept, SyncTunnel tunnel)
            throws IOException, InterruptedException {
        try {
            String tree = SupervisedWork.call(
                    () -> CopyPacer.run(command.getBackground(), () -> {
                        update(name, offer, spare, kept, tunnel);
                        return MirrorSummary.read(spare.data()).digest();
                    }),
                    () -> requireSpace(name, 0));
            if (!tree.equals(offer.getTree())) {
                FileSystemCalls.delete(spare.directory());
                throw new CopyFailure("the copy of volume " + name + " differs from the original and was discarded");
            }
            return offer.toBuilder().clearPagedFiles().build();
        } catch (CopyFailure failure) {
            // A partial copy shortens the next attempt, but must not keep the disk full.
            if (spare.seal().isEmpty() && DiskUsage.of(store.root()).low()) {
                FileSystemCalls.delete(spare.directory());
            }
            throw failure;
        }
    }

    private void update(String name, SyncOffer offer, SyncedCopy spare, Optional<SyncedCopy> kept, SyncTunnel tunnel)
            throws IOException, InterruptedException {
        long spareBytes = diskBytes(spare);
        long growth = Math.max(0, offer.getDiskBytes() - spareBytes);
        cache.makeRoom(growth);
        requireSpace(name, growth);
        Optional<CopyBaseline> baseline = spare.baseline();
        spare.unseal();
        boolean seeded = kept.isPresent()
                && kept.get().isComplete()
                && (Files.notExists(spare.data()) || hasOutgrownSpare(spareBytes, diskBytes(kept.get()), offer));
        if (seeded) {
            FileSystemCalls.delete(spare.data());
            copyLocally(kept.get(), spare);
            baseline = kept.get().baseline().map(known -> new CopyBaseline(known.stamps(), Instant.MAX));
        }
        Files.createDirectories(spare.data());
        Path stamps = spare.directory().resolve("stamps.new");
        try (var output = Files.newOutputStream(stamps)) {
            for (ByteString part = tunnel.receive(); !part.isEmpty(); part = tunnel.receive()) {
                part.writeTo(output);
            }
        }
        boolean sparse = createsHoles(offer, spare);
        try (var update = new CopyUpdate(spare.data())) {
            update.prepare(baseline, stamps, sparse);
            Files.move(stamps, spare.stamps(), StandardCopyOption.ATOMIC_MOVE);
            update.updatePages(offer.getPagedFilesList(), tunnel);
            Rsync.receive(spare.data(), offer.getLargestFile(), sparse, tunnel);
            Optional<String> different = offer.getChecksums() ? update.findDifference(seeded) : Optional.empty();
            if (different.isPresent()) {
                // Without a seal, the next attempt compares all files.
                throw new CopyFailure(
                        "file " + different.get() + " in the copy of volume " + name
                                + " differs from the original, so the copy is not used; if this repeats, check the disks and memory of both nodes");
            }
        }
    }

    /** The new data, which the kept copy already has, would cross the network a second time. */
    private static boolean hasOutgrownSpare(long spareBytes, long keptBytes, SyncOffer offer) {
        return spareBytes < keptBytes / 2 && keptBytes <= offer.getDiskBytes();
    }

    /** Only if needed, because preallocated files get holes too. Version 1.1.0 does not send the zero tails that an update needs. */
    private static boolean createsHoles(SyncOffer offer, SyncedCopy spare) throws IOException {
        return offer.getHoles() || (offer.getSparse() && new VolumeDirectory(spare.data()).isEmpty());
    }

    private static long diskBytes(SyncedCopy copy) throws IOException, InterruptedException {
        if (copy.isComplete()) {
            return copy.seal().orElseThrow().getOffer().getDiskBytes();
        }
        return Files.exists(copy.data()) ? MirrorSummary.read(copy.data()).diskBytes() : 0;
    }

    private static void copyLocally(SyncedCopy from, SyncedCopy to) throws IOException, InterruptedException {
        var command = List.of(
                "cp",
                "--archive",
                "--reflink=auto",
                "--",
                from.data().toString(),
                to.data().toString());
        try (var cp = ChildProcess.startTiedToThread(command, to.directory(), Map.of())) {
            ChildProcess.Result result = cp.await();
            if (result.code() != 0) {
                throw new CopyFailure("cannot copy " + from.data() + ": " + result.summary());
            }
        }
    }

    private void requireSpace(String name, long bytes) throws IOException {
        if (!DiskUsage.of(store.root()).keepsReserveAfter(bytes)) {
            throw new TargetFull("not enough disk space or inodes in " + store.root() + " for volume " + name
                    + (bytes > 0 ? ", which needs " + ByteSizes.rounded(bytes, 1) + " more and a reserve" : "")
                    + "; free some space");
        }
    }
}
