package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.standby.FinalCopies;
import io.stackctl.standby.StandbyGroups;
import io.stackctl.standby.StandbyOperations;
import io.stackctl.standby.StandbyStatus;
import io.stackctl.standby.StandbyText;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.PromoteVolumeRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Serves {@code volume promote}. It begins the promotion and reports its result; {@link StandbyScheduler} carries it out. */
record ManualPromotion(Publisher publisher, ControlLoop loop, ClientProgress client) {
    void run(PromoteVolumeRequest request) throws StatusException, InterruptedException {
        String name = Refusals.requireValidName(request.getName());
        String id = UUID.randomUUID().toString();
        if (!request.getForce()) {
            awaitFinalCopy(name);
        }
        var plannedOn = new AtomicReference<>(publisher.state());
        new ChangeVolumes("promote the standby of volume " + name, (state, now) -> {
                    plannedOn.set(state);
                    return StandbyOperations.beginPromotion(state, name, request.getForce(), id, now);
                })
                .applyAndAwait(loop, publisher);
        ClusterState before = Objects.requireNonNull(plannedOn.get());
        LocalVolume original = before.volumes().get(name).orElseThrow();
        StandbyState.Copy copy = original.standby().flatMap(StandbyState::copy).orElseThrow();
        var target = new NodeId(copy.node());
        client.reportStep(
                "Promoting the standby of " + name + " once its tasks have stopped or their leases have expired");
        awaitEnd(name);

        ClusterState after = publisher.state();
        Optional<StandbyStatus> status = status(after, name);
        // The location decides, because a volume that no service uses keeps no record of its failover.
        if (!isOn(after, name, target)) {
            throw Refusals.refused("the standby of volume " + name + " was not promoted: "
                    + status.map(StandbyStatus::error)
                            .filter(error -> !error.isEmpty())
                            .orElse("the promotion was canceled"));
        }
        List<String> group = status.map(StandbyStatus::group).orElseGet(() -> volumesIn(before, copy));
        List<String> volumes =
                group.stream().filter(other -> isOn(after, other, target)).toList();
        client.reportCommitted("Promoted the standby of " + String.join(", ", volumes) + " on node "
                + VolumeReasons.name(after, target) + ", with the data of "
                + copy.dataAt().truncatedTo(ChronoUnit.SECONDS));
        NodeId source = original.nodes().first();
        boolean disappeared = VolumeOperations.nodesWaitingFor(before, name).contains(source);
        boolean lossless = after.volumes()
                .get(name)
                .flatMap(LocalVolume::standby)
                .flatMap(StandbyState::lastFailover)
                .filter(StandbyState.Failover::lossless)
                .isPresent();
        if (!disappeared && !lossless) {
            client.warn("the old copy is kept; " + StandbyText.readOldCopy(after, volumes, source));
        }
        if (volumes.size() < group.size()) {
            throw Refusals.refused(group.stream()
                    .filter(other -> !volumes.contains(other))
                    .map(other -> leftBehind(after, other, target))
                    .collect(Collectors.joining("\n")));
        }
        var affected = new AffectedServices(publisher, client, target);
        affected.find(before, volumes, source);
        if (!request.getDetach()) {
            affected.awaitRunning();
        }
    }

    private void awaitFinalCopy(String name) throws StatusException, InterruptedException {
        if (isFetchingLastChanges(name)) {
            client.reportStep("Waiting for the last changes of " + name + " from its node");
        }
        var deadline = Deadline.after(VolumeLimits.STOP_TIMEOUT);
        while (loop.isLeader() && isFetchingLastChanges(name)) {
            client.sleepOrTimeOut(deadline, "the last changes did not arrive; to give them up, use --force");
        }
    }

    private boolean isFetchingLastChanges(String name) {
        ClusterState state = publisher.state();
        return StandbyGroups.containing(state, name)
                .filter(group ->
                        FinalCopies.deadline(group).isPresent() && FinalCopies.isAwaited(state, group, Instant.now()))
                .isPresent();
    }

    private static boolean isOn(ClusterState state, String name, NodeId node) {
        return state.volumes().get(name).filter(volume -> volume.isOn(node)).isPresent();
    }

    private static List<String> volumesIn(ClusterState state, StandbyState.Copy copy) {
        return state.volumes()
                .values()
                .filter(volume -> volume.standby().flatMap(StandbyState::copy).equals(Optional.of(copy)))
                .map(LocalVolume::name)
                .toList();
    }

    private static String leftBehind(ClusterState state, String volume, NodeId target) {
        return "the standby did not include volume " + volume
                + ", so its services wait; once its node is up, run `stackctl volume move " + volume + " "
                + VolumeRemedies.nodeArgument(state, target) + "`, or "
                + VolumeRemedies.ofOnlyCopy(volume).forget();
    }

    private void awaitEnd(String name) throws StatusException, InterruptedException {
        String continues = "the promotion continues; see `stackctl volume inspect " + name + "`";
        var deadline = Deadline.after(VolumeLimits.STOP_TIMEOUT);
        while (publisher
                .state()
                .volumes()
                .get(name)
                .flatMap(LocalVolume::transfer)
                .isPresent()) {
            if (!loop.isLeader()) {
                throw Refusals.refused("the leader has changed, and " + continues);
            }
            client.sleepOrTimeOut(deadline, "timed out, but " + continues);
        }
    }

    private static Optional<StandbyStatus> status(ClusterState state, String name) {
        return Optional.ofNullable(StandbyStatus.all(state, state.at()).get(name));
    }
}
