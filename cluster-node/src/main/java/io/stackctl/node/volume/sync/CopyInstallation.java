package io.stackctl.node.volume.sync;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.StagedCopy;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.MirrorSummary;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.SyncInstall;
import io.stackctl.wire.proto.SyncOffer;
import io.stackctl.wire.proto.SyncSeal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Makes a synced copy the data of the engine's volumes. Each step renames the sealed directory, so a repeated
 * installation finds out from that directory's place how far an earlier one came.
 */
public record CopyInstallation(
        SyncStore store, UsedVolumes used, SyncInstall command, InstantSource clock, Predicate<String> isBeingRead) {
    /** {@code keptName}: the volume for the data that the copy replaces. {@code location}: where the copy is now. */
    private record Member(String name, String keptName, SyncedCopy copy, SyncOffer offer, Path location) {
        Lineage lineage() {
            return new Lineage(offer.getLineageList());
        }
    }

    /** Changes nothing unless the copy is intact for all volumes. Returns the volumes that keep the replaced data, each followed by those that have expired. */
    public List<String> run(List<String> volumes) throws IOException, RuntimeFailure, InterruptedException {
        var members = new ArrayList<Member>();
        for (String name : volumes) {
            members.add(verify(name));
        }
        return SupervisedWork.callUninterruptibly(() -> {
            for (Member member : members) {
                install(member);
                used.recordAsOriginal(member.name());
            }
            // Nothing expires before all volumes are installed, because a failure reports no names.
            var kept = new ArrayList<String>();
            for (Member member : members) {
                if (store.engine().find(member.keptName()).isPresent()) {
                    kept.add(member.keptName());
                    kept.addAll(expire(member));
                }
            }
            return kept;
        });
    }

    private List<String> expire(Member member) throws InterruptedException {
        if (!command.getExpire()) {
            return List.of();
        }
        try (var expiry = KeptExpiry.begin(new KeptVolumes(store.engine(), member.name()), clock)) {
            return expiry.expire(isBeingRead.or(member.keptName()::equals));
        } catch (RuntimeFailure _) {
            // The copies expire with the next replacement instead.
            return List.of();
        }
    }

    private Member verify(String name) throws IOException, RuntimeFailure, InterruptedException {
        store.requireInstallable(name);
        requireUnused(store.engine(), name);
        SyncedCopy copy = store.find(name, command.getCopy()).orElseThrow(() -> unusable(name, "missing"));
        SyncSeal seal = copy.seal().orElseThrow();
        String keptName = new KeptVolumes(store.engine(), name).nameAt(Instant.ofEpochMilli(seal.getSealedAtMillis()));
        Path location = locate(copy, List.of(name, keptName)).orElseThrow(() -> unusable(name, "missing"));
        if (!MirrorSummary.read(location).digest().equals(seal.getOffer().getTree()) || copy.hasChangedBytes()) {
            throw unusable(name, "damaged");
        }
        return new Member(name, keptName, copy, seal.getOffer(), location);
    }

    private Optional<Path> locate(SyncedCopy copy, List<String> volumes) throws IOException, RuntimeFailure {
        if (copy.isAt(copy.data())) {
            return Optional.of(copy.data());
        }
        for (String name : volumes) {
            Optional<EngineVolumes.Volume> volume = store.engine().find(name);
            if (volume.isPresent() && copy.isAt(VolumeDirectory.of(volume.get()).path())) {
                return Optional.of(VolumeDirectory.of(volume.get()).path());
            }
        }
        return Optional.empty();
    }

    private IOException unusable(String name, String condition) {
        return new UnusableCopy("the recorded copy of volume " + name + " is " + condition
                + "; restore a backup, or import what remains in "
                + store.root().resolve(name));
    }

    private void install(Member member) throws IOException, RuntimeFailure {
        EngineVolumes engine = store.engine();
        if (member.offer().getAbsent() && engine.find(member.name()).isEmpty()) {
            return;
        }
        var labels = Pairs.fromMessages(member.offer().getLabelsList());
        var target = VolumeDirectory.of(engine.ensure(member.name(), labels, Map.of()));
        activate(member, target);
        member.lineage().recordFor(target.path());
    }

    private void activate(Member member, VolumeDirectory target) throws IOException, RuntimeFailure {
        if (!member.location().equals(member.copy().data())) {
            finishInterrupted(member.location(), target);
            return;
        }
        StagedCopy staged = StagedCopy.existing(member.location());

        if (target.isEmpty() || mayDelete(member, target)) {
            staged.activate(target);
            return;
        }
        new KeptVolumes(store.engine(), member.name()).replaceOldCopy(staged, member.keptName());
    }

    private boolean mayDelete(Member member, VolumeDirectory present) {
        if (member.offer().getAbsent()) {
            return false;
        }
        return command.getReplaceList().contains(member.name())
                || (command.getRedundantList().contains(member.name())
                        && HandoverMarker.fingerprint(present.path())
                                .filter(member.lineage()::includes)
                                .isPresent()
                        && !member.offer().getEmpty()
                        && HandoverMarker.isUnchangedSinceHandover(present.path()));
    }

    private static void finishInterrupted(Path location, VolumeDirectory target) throws IOException {
        if (!location.equals(target.path())) {
            FileSystemCalls.exchange(location, target.path());
        }
        FileSystemCalls.syncFileSystem(target.path());
    }

    static void requireUnused(EngineVolumes engine, String name) throws IOException, RuntimeFailure {
        for (var container : engine.mountingContainers(name)) {
            if (container.running()) {
                throw new IOException(
                        "volume " + name + " is in use by container " + container.name() + "; stop it first");
            }
        }
    }
}
