package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.standby.AbsentDaemons;
import io.stackctl.standby.FinalCopies;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.standby.OldCopies;
import io.stackctl.standby.Promotion;
import io.stackctl.standby.StandbyGroups;
import io.stackctl.storage.SurvivingStandby;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeUsers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Marks the volumes that need a standby, and drops the standbys that are gone or no longer wanted. */
final class StandbyRecords implements Stage {
    @Override
    public void run(TickDraft draft) {
        if (draft.state().volumes().isEmpty() || !(draft.sweeps() || examinesStandby(draft))) {
            return;
        }
        var wanted = new TreeSet<String>();
        StandbyGroups.of(draft.state()).forEach(group -> wanted.addAll(group.names()));
        for (LocalVolume volume : draft.state().volumes()) {
            boolean isWanted = wanted.contains(volume.name());
            if ((!isWanted && volume.standby().isEmpty()) || Promotion.isInProgress(volume)) {
                continue;
            }
            Optional<StandbyState> next = next(draft, volume, isWanted);
            if (!next.equals(volume.standby())) {
                draft.put(new Change.PutVolume(volume.withStandby(next)));
            }
        }
    }

    private static boolean examinesStandby(TickDraft draft) {
        for (Service service : draft.services()) {
            ServiceSpec spec = draft.spec(service);
            if (!StandbyPolicy.isDeclaredIn(spec.labels()) && mountsStandbyVolume(draft, spec, new Slot.Replica(1))) {
                return true;
            }
        }
        return false;
    }

    static boolean mountsStandbyVolume(TickDraft draft, ServiceSpec spec, Slot slot) {
        return VolumeMount.any(spec)
                && VolumeMount.of(spec, slot).stream()
                        .anyMatch(mount -> draft.state()
                                .volumes()
                                .get(mount.name())
                                .flatMap(LocalVolume::standby)
                                .isPresent());
    }

    private static Optional<StandbyState> next(TickDraft draft, LocalVolume volume, boolean wanted) {
        StandbyState standby = volume.standby().orElse(StandbyState.EMPTY);
        Optional<NodeId> node = standby.copy().map(copy -> new NodeId(copy.node()));
        if (node.isPresent() && (!draft.state().nodes().contains(node.get()) || volume.isOn(node.get()))) {
            standby = standby.withCopy(Optional.empty());
        }
        if (!wanted || volume.hasTransferOrRestore()) {
            standby = standby.withAttempt(Optional.empty());
        }
        if (!SurvivingStandby.isSourceLost(draft.state(), volume)) {
            standby = standby.withSourceLostAt(Optional.empty());
        } else if (standby.sourceLostAt().isEmpty()) {
            standby = standby.withSourceLostAt(Optional.of(draft.now()));
        }
        standby = standby.withOldCopies(OldCopies.of(volume))
                .withHandover(writersStoppedAt(draft, volume, standby), expectsReboot(draft, volume, standby))
                .withRedundantOn(standby.redundantOn().stream()
                        .filter(old -> staysRedundant(draft, volume, new NodeId(old)))
                        .toList());
        // Until a service runs on the volume again, the standby may be the only copy that is left.
        boolean kept = wanted || (standby.copy().isPresent() && !isInUse(draft, volume));
        return kept ? Optional.of(standby) : Optional.empty();
    }

    private static Optional<Instant> writersStoppedAt(TickDraft draft, LocalVolume volume, StandbyState standby) {
        boolean sendsOnly = volume.nodes().stream().anyMatch(node -> FinalCopies.canSendOnly(draft.state(), node));
        boolean wentDown =
                standby.writersStoppedAt().isPresent() && standby.sourceLostAt().isPresent();
        if (sendsOnly) {
            // The end of a task does not cause a sweep.
            draft.requestAnotherSweep();
        }
        if (!(sendsOnly || wentDown) || FinalCopies.mayBeInUse(draft.state(), volume)) {
            return Optional.empty();
        }
        return standby.writersStoppedAt().or(() -> Optional.of(draft.now()));
    }

    private static boolean expectsReboot(TickDraft draft, LocalVolume volume, StandbyState standby) {
        List<Node> sources = volume.nodes().stream()
                .flatMap(id -> draft.state().nodes().get(id).stream())
                .toList();
        if (sources.stream().anyMatch(Node::hasAnnouncedShutdown)) {
            return true;
        }
        // A host whose daemon is stopped cannot announce a later shutdown.
        if (sources.stream().anyMatch(AbsentDaemons::hasAnnouncedStop)) {
            return true;
        }
        if (standby.sourceLostAt().isEmpty() && NodeShutdown.endsQuorum(draft.state())) {
            return true;
        }
        if (!standby.rebootExpected()) {
            return false;
        }
        // A new session need not change the state.
        draft.requestAnotherSweep();
        return sources.stream().anyMatch(node -> !draft.isConnected(node.id()));
    }

    /** A global service may write its own data into an old copy. */
    private static boolean staysRedundant(TickDraft draft, LocalVolume volume, NodeId node) {
        return volume.copies().get(node) == LocalVolume.Copy.RETIRED
                && !VolumeUsers.of(draft.state()).isGlobal(volume.name());
    }

    private static boolean isInUse(TickDraft draft, LocalVolume volume) {
        return volume.claims()
                .keys()
                .flatMap(claim -> draft.volumes().service(claim.service()).stream())
                .filter(service -> draft.reconciles(service.id()))
                .anyMatch(service -> draft.state()
                        .tasks()
                        .of(service.id())
                        .values()
                        .anyMatch(task -> runsOn(draft, service, task, volume)));
    }

    private static boolean runsOn(TickDraft draft, Service service, Task task, LocalVolume volume) {
        return task.phase() == Phase.RUNNING
                && task.occupiesSlot()
                && !draft.isLost(task.node())
                && !OutdatedTasks.isOutdated(draft, service, task)
                && VolumeMount.of(draft.spec(task), task.slot()).stream()
                        .anyMatch(mount -> mount.name().equals(volume.name()));
    }
}
