package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeReasons;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a standby may replace its volumes, which loses the writes since its copy. */
public final class PromotionRules {
    private PromotionRules() {}

    /** Whether the node is down or removed, or its engine does not respond. */
    public static boolean hasFailed(ClusterState state, NodeId id) {
        Node node = state.nodes().get(id).orElse(null);
        return node == null || isDown(node) || node.description().engine().isEmpty();
    }

    private static boolean isDown(Node node) {
        return node.status().state() == Node.State.DOWN;
    }

    /** Why the group does not fail over by itself from its failed node, even after its wait and its leases. */
    public static Optional<String> againstAutomatic(
            ClusterState state, StandbyTargets targets, StandbyGroup group, Instant now) {
        Optional<StandbyState.Copy> copy = group.completeCopy();
        if (copy.isEmpty()) {
            return Optional.of("it has no complete copy of the current data");
        }
        if (group.foreignWriter().isPresent() || group.needsLeaseOnGlobalWriter()) {
            return group.whyNotAutomatic();
        }
        var promotion = new Promotion(group.volumes());
        // Containers can outlive their engine. The agent ends a task once it knows that its process is gone.
        if (promotion.tasks(state).stream()
                .anyMatch(task -> task.node().equals(group.source()) && !VolumeOperations.isLost(state, task))) {
            return Optional.of("its containers may still be running");
        }
        // A node that is down accepts no writes, so waiting for it does not make the loss larger.
        Instant lostAt =
                FinalCopies.stoppedAt(group).or(group.standby()::sourceLostAt).orElse(now);
        if (group.isStale(copy.get().dataAt(), lostAt)) {
            return Optional.of("its copy from " + StandbyText.time(copy.get().dataAt()) + " is older than max_age");
        }
        var target = new NodeId(copy.get().node());
        if (!targets.isEligible(group, target)) {
            return Optional.of(StandbyText.cannotRun(state, target));
        }
        return group.policy().lease() ? promotion.unfencedWriter(state) : Optional.empty();
    }

    static Outcome beginManually(ClusterState state, String name, boolean force, String id, Instant now) {
        LocalVolume volume = state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
        Optional<NodeId> target = StandbyTargets.standbyNode(volume);
        if (target.isEmpty()) {
            return new Outcome.Refused("volume " + name + " has no standby copy; see `stackctl volume ls`");
        }
        if (volume.nodes().size() != 1 || volume.isOn(target.get())) {
            return new Outcome.Refused("volume " + name + " has separate copies on "
                    + VolumeReasons.names(state, volume.nodes()) + "; a standby can replace only a single copy");
        }
        Optional<StandbyGroup> group = StandbyGroups.containing(state, name);
        Stream<LocalVolume> candidates = group.isPresent()
                ? group.get().volumes().stream()
                : state.volumes().values();
        var promotion = new Promotion(
                candidates.filter(other -> wereCopiedTogether(volume, other)).toList());
        if (promotion.volumes().stream().anyMatch(LocalVolume::hasTransferOrRestore)) {
            return new Outcome.Refused("volume " + name
                    + " is being moved, restored or promoted; wait for that, or end a restore with `stackctl backup restore --cancel "
                    + name + "`");
        }
        if (!StandbyTargets.canCopy(state, target.get())) {
            return new Outcome.Refused("the standby of volume " + name + " is on node "
                    + VolumeReasons.name(state, target.get()) + ", which is not ready");
        }
        boolean requiresLeases =
                !force && group.map(found -> found.policy().lease()).orElse(true);
        Optional<String> risk = force ? Optional.empty() : risk(state, name, group, promotion);
        if (risk.isEmpty()
                && !force
                && group.filter(found -> FinalCopies.isAwaited(state, found, now))
                        .isPresent()) {
            risk = Optional.of(
                    "node " + VolumeReasons.name(state, promotion.from())
                            + " sends the last changes once its containers have exited, so try again then, or start its engine");
        }
        if (risk.isEmpty() && requiresLeases) {
            risk = promotion.unfencedWriter(state);
        }
        if (risk.isPresent()) {
            return new Outcome.Refused(risk.get() + "; to give up later writes and continue with the data from "
                    + StandbyText.time(promotion.copy().dataAt()) + " anyway, use --force");
        }
        return new Outcome.Accepted(promotion.begin(state, false, requiresLeases, id, now));
    }

    private static boolean wereCopiedTogether(LocalVolume volume, LocalVolume other) {
        return copyId(volume).equals(copyId(other)) && volume.nodes().equals(other.nodes());
    }

    private static Optional<String> copyId(LocalVolume volume) {
        return volume.standby().flatMap(StandbyState::copy).map(StandbyState.Copy::id);
    }

    private static Optional<String> risk(
            ClusterState state, String name, Optional<StandbyGroup> group, Promotion promotion) {
        boolean dataMissing = promotion.tasks(state).stream()
                .anyMatch(task -> task.volumeWait().isPresent());
        if (StandbyTargets.canCopy(state, promotion.from()) && !dataMissing) {
            return Optional.of(
                    "node " + VolumeReasons.name(state, promotion.from()) + " is up, and `stackctl volume move " + name
                            + " " + VolumeRemedies.nodeArgument(state, promotion.to()) + "` loses no writes");
        }
        if (promotion.copy().outdated()
                || (group.isPresent() && group.get().completeCopy().isEmpty())) {
            return Optional.of("a volume was added, moved, imported or restored after the standby of " + name
                    + " was copied, or that copy is missing or damaged");
        }
        if (group.isPresent() && !new StandbyTargets(state).isEligible(group.get(), promotion.to())) {
            return Optional.of(StandbyText.cannotRun(state, promotion.to()));
        }
        return Optional.empty();
    }
}
