package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the leader has to do on the nodes' disks. Work stays listed until its result is recorded. */
public final class StandbyWork {
    /** {@code keep} is the recorded copy on the target, which must stay intact until the new one is recorded. */
    public record CopyJob(List<String> volumes, NodeId from, NodeId to, Optional<String> keep) {}

    /** Turns a standby copy into the node's volumes. Their tasks have stopped. */
    public record Install(List<String> volumes, NodeId node, String copy, String transfer) {}

    /** A move from a drained node to the node of the standby. */
    public record Switchover(List<String> volumes, NodeId from, NodeId to) {}

    private StandbyWork() {}

    public static List<CopyJob> dueCopies(ClusterState state, Instant now) {
        var targets = new StandbyTargets(state);
        var jobs = new ArrayList<CopyJob>();
        for (StandbyGroup group : StandbyGroups.located(state)) {
            boolean isFinal = needsFinalCopy(state, group);
            if (!(isFinal || canRead(state, group)) || now.isBefore(group.retryAt(StandbyState.Step.COPY))) {
                continue;
            }
            Optional<NodeId> target = targets.choose(group, now);
            if (target.isPresent() && (isFinal || isDue(group, target.get(), now))) {
                jobs.add(copyJob(group, target.get()));
            }
        }
        return jobs;
    }

    /** Whether the job is the final copy from a node whose engine is down. */
    public static boolean copiesWithoutEngine(ClusterState state, CopyJob job) {
        return !StandbyTargets.canCopy(state, job.from())
                && StandbyGroups.containing(state, job.volumes().getFirst())
                        .filter(group -> needsFinalCopy(state, group))
                        .isPresent();
    }

    private static boolean needsFinalCopy(ClusterState state, StandbyGroup group) {
        return !group.isBusy()
                && group.source()
                        .filter(node -> FinalCopies.canSendOnly(state, node))
                        .isPresent()
                && FinalCopies.stoppedAt(group).isPresent()
                && !FinalCopies.wasSent(group);
    }

    static boolean canRead(ClusterState state, StandbyGroup group) {
        return !group.isBusy()
                && group.source()
                        .filter(node -> StandbyTargets.canCopy(state, node))
                        .isPresent();
    }

    private static boolean isDue(StandbyGroup group, NodeId target, Instant now) {
        Optional<StandbyState.Copy> copy = group.completeCopy();
        return copy.isEmpty()
                || group.standby().attempt().isPresent()
                || !copy.get().node().equals(target.value())
                || !now.isBefore(copy.get().dataAt().plus(group.policy().interval()));
    }

    static CopyJob copyJob(StandbyGroup group, NodeId target) {
        Optional<StandbyState.Copy> keep =
                group.standby().copy().filter(copy -> copy.node().equals(target.value()));
        return new CopyJob(group.names(), group.source().orElseThrow(), target, keep.map(StandbyState.Copy::id));
    }

    public static List<Install> dueInstalls(ClusterState state) {
        return Promotion.all(state).stream()
                .filter(promotion -> promotion.stored().fenced())
                .map(Promotion::install)
                .toList();
    }

    public static List<Switchover> dueSwitchovers(ClusterState state, Instant now) {
        var targets = new StandbyTargets(state);
        var due = new ArrayList<Switchover>();
        var budget = new SwitchoverBudget(state, now);
        List<StandbyGroup> groups = StandbyGroups.located(state);
        groups.stream().filter(StandbyGroup::isBusy).forEach(budget::begin);
        for (StandbyGroup group : groups) {
            Optional<NodeId> target = switchoverTarget(state, targets, group, now);
            if (target.isPresent() && (NodeShutdown.isSourceShuttingDown(state, group) || budget.admits(group))) {
                budget.begin(group);
                due.add(new Switchover(group.names(), group.source().orElseThrow(), target.get()));
            }
        }
        return due;
    }

    /** Empty if the group stays on its node, or cannot switch over now. */
    static Optional<NodeId> switchoverTarget(
            ClusterState state, StandbyTargets targets, StandbyGroup group, Instant now) {
        if (!canRead(state, group)
                || !isDrained(state, group)
                || group.imageError().isPresent()
                || now.isBefore(group.retryAt(StandbyState.Step.SWITCHOVER))) {
            return Optional.empty();
        }
        // A host that is shutting down has time for one attempt. The final copy then saves its writes.
        if (NodeShutdown.isSourceShuttingDown(state, group)
                && group.standby().failureOf(StandbyState.Step.SWITCHOVER).isPresent()) {
            return Optional.empty();
        }
        return group.completeCopy()
                .map(copy -> new NodeId(copy.node()))
                .filter(node -> targets.isEligible(group, node));
    }

    public static SortedSet<String> volumesSwitchingFrom(ClusterState state, NodeId node, Instant now) {
        var names = new TreeSet<String>();
        dueSwitchovers(state, now).stream()
                .filter(job -> job.from().equals(node))
                .forEach(job -> names.addAll(job.volumes()));
        return names;
    }

    /** The volumes whose old copy on the target has no data of its own. Unattended reboots would otherwise fill the disks with those. */
    public static List<String> redundantOnTarget(ClusterState state, Switchover job) {
        return job.volumes().stream()
                .filter(name -> state.volumes()
                        .get(name)
                        .flatMap(LocalVolume::standby)
                        .filter(standby ->
                                standby.redundantOn().contains(job.to().value()))
                        .isPresent())
                .toList();
    }

    /** A host that is shutting down counts as drained. */
    static boolean isDrained(ClusterState state, StandbyGroup group) {
        Optional<Node> source = group.source().flatMap(state.nodes()::get);
        return source.isPresent() && source.get().isVacating();
    }

    /** The volumes whose standby data the node must keep, including partial copies that a retry continues. */
    public static SortedSet<String> retainedOn(ClusterState state, NodeId node) {
        var names = new TreeSet<String>();
        Optional<String> id = Optional.of(node.value());
        for (LocalVolume volume : state.volumes()) {
            StandbyState standby = volume.standby().orElse(StandbyState.EMPTY);
            if (standby.hasCopyOn(node.value())
                    || mayHaveNoOtherCopy(state, volume)
                    || standby.attempt().map(StandbyState.Attempt::node).equals(id)
                    || standby.failure().map(StandbyState.Failure::node).equals(id)) {
                names.add(volume.name());
            }
        }
        return names;
    }

    /** After a recovery from a manager that lagged, the record may be too old to name the node that has the standby. */
    private static boolean mayHaveNoOtherCopy(ClusterState state, LocalVolume volume) {
        return volume.standby().isPresent()
                && (!volume.restores().isEmpty() || volume.nodes().stream().noneMatch(state.nodes()::contains));
    }
}
