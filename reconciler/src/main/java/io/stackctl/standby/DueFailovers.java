package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.Lease;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The groups that fail over by themselves once their wait and their leases have ended. */
public record DueFailovers(ClusterState state, List<StandbyGroup> groups) {
    public static DueFailovers of(ClusterState state, Instant now) {
        boolean anySourceFailed = state.volumes()
                .values()
                .filter(volume -> volume.standby().isPresent())
                .flatMap(volume -> volume.nodes().stream())
                .anyMatch(node -> PromotionRules.hasFailed(state, node));
        if (!anySourceFailed) {
            return new DueFailovers(state, List.of());
        }
        var targets = new StandbyTargets(state);
        return new DueFailovers(
                state,
                StandbyGroups.located(state).stream()
                        .filter(group -> isDue(state, targets, group, now))
                        .toList());
    }

    private static boolean isDue(ClusterState state, StandbyTargets targets, StandbyGroup group, Instant now) {
        return group.policy().automatic()
                && !group.isBusy()
                && group.source()
                        .filter(node -> PromotionRules.hasFailed(state, node))
                        .isPresent()
                && group.standby().failureOf(StandbyState.Step.PROMOTION).isEmpty()
                && PromotionRules.againstAutomatic(state, targets, group, now).isEmpty();
    }

    /** Replaces the scheduler's reason, which recommends a manual promotion because the scheduler does not know the policy. */
    public Optional<WaitReason> reasonFor(Task task) {
        return groups.stream()
                .filter(group -> group.members().stream().anyMatch(member -> belongsTo(task, member, group)))
                .findFirst()
                .map(this::announce);
    }

    /** Each replica may have its own group. A member without volumes only follows a peer. */
    private static boolean belongsTo(Task task, GroupMember member, StandbyGroup group) {
        return member.key().service().equals(task.spec().service())
                && (member.mounts().isEmpty()
                        || VolumeMount.of(member.spec(), task.slot()).stream()
                                .anyMatch(mount -> group.names().contains(mount.name())));
    }

    private WaitReason announce(StandbyGroup group) {
        if (AbsentDaemons.delaysFailover(state, group)) {
            return new WaitReason.Volume(Advice.of(
                    "volume " + group.name() + " " + StandbyText.awaitsSource(state, group),
                    "to fail over now and give up those writes, run `stackctl volume promote " + group.name() + "`"));
        }
        Stream<Duration> leases = group.members().stream()
                .flatMap(member -> member.spec().timings().lease().stream())
                .map(Lease::replacedAfter);
        Duration delay = Stream.concat(Stream.of(group.policy().nodeWait()), leases)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        var target = new NodeId(group.completeCopy().orElseThrow().node());
        return new WaitReason.Volume(Advice.of(
                "volume " + group.name() + " is on node "
                        + VolumeReasons.name(state, group.source().orElseThrow())
                        + ", which is down",
                "no action is needed: its standby on node " + VolumeReasons.name(state, target)
                        + " takes over about " + delay.toSeconds()
                        + " s after the last contact, "
                        + (FinalCopies.hasEveryWrite(group.volumes())
                                ? "with all writes"
                                : "without the writes since the last copy")));
    }
}
