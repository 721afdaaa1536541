package io.stackctl.plan;

import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Warns about node-local volumes that may not behave as the compose file suggests: tasks on different nodes use
 * separate copies, and a start-first update runs two writers at once.
 */
final class VolumeSharing {
    private VolumeSharing() {}

    static List<String> warnings(PlanDraft draft, List<PlacementPreview.Volume> volumes) {
        var warnings = new ArrayList<String>();
        var users = new TreeMap<String, SortedSet<String>>();
        for (var planned : draft.planned) {
            var mounts = VolumeMount.of(planned.spec()).stream()
                    .filter(VolumeMount::pinsToNode)
                    .toList();
            mounts.forEach(mount -> users.computeIfAbsent(mount.name(), _ -> new TreeSet<>())
                    .add(planned.spec().name()));
            if (planned.changesVersion() && updatesStartFirst(planned.spec())) {
                mounts.stream()
                        .filter(mount ->
                                !mount.readOnly() && draft.state().settings().locatesVolumes())
                        .findFirst()
                        .ifPresent(mount ->
                                warnings.add(twoWritersWarning(planned.spec().name(), mount.name())));
            }
        }
        for (var volume : volumes) {
            var nodes = new TreeSet<>(volume.nodes());
            nodes.addAll(volume.newNodes());
            var services = users.getOrDefault(volume.name(), new TreeSet<>());
            if (nodes.size() > 1 && (services.size() > 1 || !volume.newNodes().isEmpty())) {
                warnings.add("volume " + volume.name() + " is local to each node: the tasks of "
                        + VolumeWarnings.formatNames(services)
                        + " use separate copies on " + VolumeWarnings.formatNames(nodes)
                        + ". To share the data, constrain them to one node or use a volume driver for shared storage");
            }
        }
        return warnings;
    }

    /** Whether an update runs the old and the new task of a slot at the same time. */
    private static boolean updatesStartFirst(ServiceSpec spec) {
        return !spec.mode().job() && spec.order(spec.update()) == Rollout.Order.START_FIRST;
    }

    private static String twoWritersWarning(String service, String volume) {
        return "service " + service + " updates with order start-first, so two tasks will write to volume " + volume
                + " at the same time. If the program does not support that, as most databases do not, use order: stop-first";
    }
}
