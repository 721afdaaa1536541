package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A volume's standby, as users see it.
 *
 * @param group the volumes that fail over together, including this one
 * @param node the node of the newest complete copy
 * @param dataAt that copy has every write before this time
 * @param error why no copy can be made, why the last step failed, or why an image is missing; otherwise empty
 */
public record StandbyStatus(
        String volume,
        List<String> group,
        State state,
        boolean automatic,
        Optional<NodeId> node,
        Optional<Instant> dataAt,
        String error,
        Optional<Failover> lastFailover) {
    /** Whether the standby could take over. */
    public enum State {
        /** There is no complete copy yet. */
        PENDING,
        READY,
        /** The copy is older than {@code max_age}. */
        STALE,
        /** A volume was added, moved, imported or restored after the copy, or the copy is missing or damaged. */
        OUTDATED,
        /** The copy's node is down, or cannot run the services. */
        UNAVAILABLE,
        PROMOTING,
        /** No service asks for the standby now. Its copy is kept, but not updated. */
        UNUSED
    }

    /** A completed promotion. */
    public record Failover(NodeId from, NodeId to, Instant dataAt, Instant at) {}

    /** The status of every volume that has or needs a standby, by name. */
    public static SortedMap<String, StandbyStatus> all(ClusterState state, Instant now) {
        var all = new TreeMap<String, StandbyStatus>();
        var targets = new StandbyTargets(state);
        for (StandbyGroup group : StandbyGroups.located(state)) {
            State groupState = stateOf(targets, group, now);
            boolean automatic =
                    group.policy().automatic() && group.whyNotAutomatic().isEmpty();
            Optional<String> obstacle = obstacle(state, targets, group);
            group.volumes()
                    .forEach(volume ->
                            all.put(volume.name(), of(volume, group.names(), groupState, automatic, obstacle)));
        }
        for (LocalVolume volume : state.volumes()) {
            if (volume.standby().isPresent() && !all.containsKey(volume.name())) {
                all.put(volume.name(), of(volume, List.of(volume.name()), State.UNUSED, false, Optional.empty()));
            }
        }
        return all;
    }

    private static StandbyStatus of(
            LocalVolume volume, List<String> group, State state, boolean automatic, Optional<String> obstacle) {
        StandbyState standby = volume.standby().orElse(StandbyState.EMPTY);
        Optional<String> failure = standby.failure().map(StandbyState.Failure::error);
        boolean promotionFailed = standby.failureOf(StandbyState.Step.PROMOTION).isPresent();
        return new StandbyStatus(
                volume.name(),
                group,
                Promotion.isInProgress(volume) ? State.PROMOTING : state,
                automatic,
                StandbyTargets.standbyNode(volume),
                standby.copy().map(StandbyState.Copy::dataAt),
                (promotionFailed || obstacle.isEmpty() ? failure : obstacle)
                        .or(() -> standby.copy().flatMap(StandbyState.Copy::imageError))
                        .orElse(""),
                standby.lastFailover()
                        .map(last -> new Failover(
                                new NodeId(last.from()), new NodeId(last.to()), last.dataAt(), last.at())));
    }

    public static State stateOf(StandbyTargets targets, StandbyGroup group, Instant now) {
        Optional<StandbyState.Copy> copy = group.completeCopy();
        if (copy.isEmpty()) {
            return group.standby().copy().isEmpty() ? State.PENDING : State.OUTDATED;
        }
        if (!targets.isEligible(group, new NodeId(copy.get().node()))) {
            return State.UNAVAILABLE;
        }
        return group.isStale(copy.get().dataAt(), now) ? State.STALE : State.READY;
    }

    /** Why the group cannot get a usable standby until the cluster or its services change. */
    public static Optional<String> obstacle(ClusterState state, StandbyTargets targets, StandbyGroup group) {
        if (group.hostDirectory().isPresent()) {
            return Optional.of("its services keep data in the host directory "
                    + group.hostDirectory().get().path());
        }
        if (group.source().isEmpty()) {
            return Optional.of("its services have data on several nodes");
        }
        return targets.anyEligible(group)
                ? Optional.empty()
                : Optional.of("no other node is active and able to run its services");
    }
}
