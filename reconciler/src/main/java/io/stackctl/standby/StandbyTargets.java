package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StandbyState;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.Scheduler;
import io.stackctl.volume.VolumeOperations;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Chooses the node for a standby. An instance is valid for one state. */
public final class StandbyTargets {
    private final ClusterState state;
    private @Nullable NodeLoads loads;

    public StandbyTargets(ClusterState state) {
        this.state = state;
    }

    /** The best other node for the services of any volume: that of its standby, if it has one. */
    public static Optional<NodeId> forMove(ClusterState state, String volume, NodeId from) {
        var targets = new StandbyTargets(state);
        List<GroupMember> members = new StandbyGroups(state).connectedTo(volume);
        List<LocalVolume> volumes = VolumeOperations.group(state, volume, from);
        return state.nodes()
                .values()
                .filter(node -> !node.id().equals(from) && targets.canRun(members, volumes, node))
                .map(Node::id)
                .min(targets.preference(volumes));
    }

    /** Whether the node can keep a copy, and could run the group's services now. */
    public boolean isEligible(StandbyGroup group, NodeId id) {
        return canCopy(state, id)
                && canRun(
                        group.members(), group.volumes(), state.nodes().get(id).orElseThrow());
    }

    public boolean anyEligible(StandbyGroup group) {
        return state.nodes().keys().anyMatch(node -> isEligible(group, node));
    }

    /** Whether the node can send or receive a copy now. */
    public static boolean canCopy(ClusterState state, NodeId id) {
        Node node = state.nodes().get(id).orElse(null);
        return node != null
                && node.status().state() == Node.State.READY
                && node.description().engine().isPresent();
    }

    /** The node for the group's next copy. */
    Optional<NodeId> choose(StandbyGroup group, Instant now) {
        StandbyState standby = group.standby();
        Optional<NodeId> begun = standby.attempt().map(attempt -> new NodeId(attempt.node()));
        if (begun.isPresent() && isEligible(group, begun.get())) {
            return begun;
        }
        int failures = standby.failureOf(StandbyState.Step.COPY)
                .map(StandbyState.Failure::count)
                .orElse(0);
        int skipped = awaitsSwitchoverToFreshCopy(group, now) ? 0 : failures / StandbyLimits.FAILURES_PER_TARGET;
        Optional<NodeId> current = standby.copy().map(copy -> new NodeId(copy.node()));
        boolean stays = current.isPresent()
                && skipped == 0
                && (isEligible(group, current.get()) || mayRecover(group, current.get(), now));
        List<NodeId> candidates = stays ? List.of() : candidates(group);
        return candidates.isEmpty()
                ? current.filter(node -> canCopy(state, node))
                : Optional.of(candidates.get(skipped % candidates.size()));
    }

    /** The failure count may then include switchovers, so only the copy's age shows that its node is failing. */
    private boolean awaitsSwitchoverToFreshCopy(StandbyGroup group, Instant now) {
        return StandbyWork.isDrained(state, group)
                && group.completeCopy()
                        .filter(copy ->
                                !group.isStale(copy.dataAt(), now) && isEligible(group, new NodeId(copy.node())))
                        .isPresent();
    }

    /** A node that reboots keeps its standby, because another one would need a full copy. */
    private boolean mayRecover(StandbyGroup group, NodeId id, Instant now) {
        Node node = state.nodes().get(id).orElse(null);
        return node != null
                && node.availability() == Node.Availability.ACTIVE
                && now.isBefore(node.updatedAt().plus(group.policy().nodeWait()));
    }

    private List<NodeId> candidates(StandbyGroup group) {
        return state.nodes()
                .keys()
                .filter(node -> isEligible(group, node))
                .sorted(preference(group.volumes()))
                .toList();
    }

    private boolean canRun(List<GroupMember> members, List<LocalVolume> volumes, Node node) {
        List<String> shared =
                node.description().engine().map(Node.Engine::sharedVolumes).orElse(List.of());
        if (!node.takesNewTasks()
                || volumes.stream().anyMatch(volume -> volume.isOn(node.id()) || shared.contains(volume.name()))) {
            return false;
        }
        if (loads == null) {
            loads = NodeLoads.of(state, state.at());
        }
        var tasks = new TreeMap<SpecKey, Integer>();
        members.forEach(member -> tasks.merge(member.key(), member.replicas(), Integer::sum));
        return Scheduler.fitTogether(loads, tasks, node.id());
    }

    /** Prefers the node that has the standby, then nodes without an old copy, then those with the fewest standbys. */
    private Comparator<NodeId> preference(List<LocalVolume> volumes) {
        var standbys = new TreeMap<NodeId, Integer>();
        state.volumes().forEach(volume -> standbyNode(volume).ifPresent(node -> standbys.merge(node, 1, Integer::sum)));
        List<NodeId> current =
                volumes.stream().flatMap(volume -> standbyNode(volume).stream()).toList();
        return Comparator.comparing((NodeId node) -> !current.contains(node))
                .thenComparing(node ->
                        volumes.stream().anyMatch(volume -> volume.copies().containsKey(node)))
                .thenComparing(node -> standbys.getOrDefault(node, 0))
                .thenComparing(Comparator.naturalOrder());
    }

    static Optional<NodeId> standbyNode(LocalVolume volume) {
        return volume.standby().flatMap(StandbyState::copy).map(copy -> new NodeId(copy.node()));
    }
}
