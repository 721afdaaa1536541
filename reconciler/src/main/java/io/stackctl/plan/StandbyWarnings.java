package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.SpecKey;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.project.Colocation;
import io.stackctl.standby.StandbyGroup;
import io.stackctl.standby.StandbyGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Says what a failover to a standby costs, and what would prevent one. */
final class StandbyWarnings {
    private StandbyWarnings() {}

    static List<String> of(PlanDraft draft, ClusterState planned) {
        if (draft.planned.stream()
                .noneMatch(service -> StandbyPolicy.isDeclaredIn(service.spec().labels()))) {
            return List.of();
        }
        var changed = new TreeSet<SpecKey>();
        draft.planned.stream()
                .filter(PlannedService::changesVersion)
                .forEach(service -> changed.add(service.after().spec()));
        ClusterState after = VolumeCheck.withoutPruned(draft, planned);
        var texts = new ArrayList<String>();
        for (StandbyGroup group : StandbyGroups.of(after)) {
            if (group.members().stream().noneMatch(member -> changed.contains(member.key()))) {
                continue;
            }
            texts.add(price(group));
            group.whyNotAutomatic()
                    .ifPresent(
                            cause -> texts.add("volume " + group.name() + " cannot fail over automatically: " + cause));
            long allowed = after.nodes()
                    .values()
                    .filter(node -> node.hasSupportedDaemon() && allows(group, node))
                    .count();
            if (allowed < 2) {
                texts.add("volume " + group.name()
                        + " has no standby until two nodes satisfy the placement constraints of its services");
            }
            group.members().stream()
                    .filter(member -> changed.contains(member.key()))
                    .forEach(member -> addLimits(member.spec(), texts));
        }
        return texts.stream().distinct().toList();
    }

    private static String price(StandbyGroup group) {
        StandbyPolicy policy = group.policy();
        var others = new TreeSet<String>();
        group.members().forEach(member -> member.mounts().forEach(mount -> others.add(mount.name())));
        others.remove(group.name());
        String failover = policy.automatic()
                ? "it fails over automatically to a copy that is at most " + Fields.duration(policy.maxAge()) + " old"
                : "`stackctl volume promote " + group.name() + "` switches to that copy";
        return "volume " + group.name() + (others.isEmpty() ? "" : " (with " + VolumeWarnings.formatNames(others) + ")")
                + " is copied to a standby every " + Fields.duration(policy.interval()) + ". If its node is lost, "
                + failover
                + ", and writes since the last copy are lost. "
                + (policy.lease()
                        ? "Its writers stop while their node cannot reach the leader, or the managers have no quorum"
                        : "Without a lease, an isolated node may keep writing to the old copy");
    }

    private static boolean allows(StandbyGroup group, Node node) {
        return group.members().stream()
                .allMatch(
                        member -> Constraints.allowed(member.spec().placement()).test(node));
    }

    private static void addLimits(ServiceSpec spec, List<String> texts) {
        for (MountSpec mount : spec.container().mounts()) {
            if (!mount.readOnly()) {
                Colocation.hostPath(mount)
                        .ifPresent(path -> texts.add("service " + spec.name() + " writes the host path " + path
                                + ", which its standby does not include; move that data to a named volume"));
            }
        }
        if (!spec.mode().job() && spec.restart().condition() == Restart.Condition.NONE) {
            texts.add("service " + spec.name()
                    + " is not restarted after a crash, despite its standby; give it a restart policy");
        }
    }
}
