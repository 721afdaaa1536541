package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.volume.VolumeReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the data that is lost when a volume replaces an uploaded, writable bind mount. Each task has its own copy of
 * the upload, and the volume receives only the writes on its own node, so data is lost if the copies are on several
 * nodes or on another node.
 */
final class WritableUploadLosses {
    /** An upload at {@code path} that a volume replaces, and the nodes on which tasks have a copy of it. */
    private record ReplacedUpload(String service, String path, String volume, SortedSet<NodeId> nodes) {}

    private WritableUploadLosses() {}

    static List<DataLoss> of(ClusterState state, List<PlannedService> planned) {
        List<ReplacedUpload> uploads = replacedUploads(state, planned);
        List<DataLoss> losses = new ArrayList<>();
        for (ReplacedUpload upload : uploads) {
            if (nodesWithDataFor(state, upload.volume(), uploads).size() > 1) {
                losses.add(loss(state, upload));
            }
        }
        return losses;
    }

    private static List<ReplacedUpload> replacedUploads(ClusterState state, List<PlannedService> planned) {
        List<ReplacedUpload> uploads = new ArrayList<>();
        for (PlannedService service : planned) {
            ServiceSpec spec = service.spec();
            // A global service gets a volume on each node, so it loses nothing.
            if (service.isNew() || spec.mode().onEachNode()) {
                continue;
            }
            for (MountSpec.Volume mount : ArchiveConfigs.projectVolumes(spec.container())) {
                SortedSet<NodeId> nodes =
                        nodesWithWritableCopy(state, service.before().orElseThrow(), mount.target());
                if (!nodes.isEmpty() && !mount.spreads()) {
                    uploads.add(new ReplacedUpload(
                            spec.name(), mount.target(), mount.name().orElseThrow(), nodes));
                }
            }
        }
        return uploads;
    }

    private static SortedSet<NodeId> nodesWithWritableCopy(ClusterState state, Service service, String path) {
        var nodes = new TreeSet<NodeId>();
        for (Task task : state.tasks().of(service.id())) {
            if (task.occupiesSlot()
                    && ArchiveConfigs.hasWritableCopy(state.spec(task.spec()).container(), path)) {
                task.node().ifPresent(nodes::add);
            }
        }
        return nodes;
    }

    /** The nodes of the volume itself, and of every service's upload that it replaces. */
    private static SortedSet<NodeId> nodesWithDataFor(ClusterState state, String volume, List<ReplacedUpload> uploads) {
        var nodes = new TreeSet<NodeId>();
        state.volumes().get(volume).ifPresent(recorded -> nodes.addAll(recorded.nodes()));
        for (ReplacedUpload upload : uploads) {
            if (upload.volume().equals(volume)) {
                nodes.addAll(upload.nodes());
            }
        }
        return nodes;
    }

    private static DataLoss loss(ClusterState state, ReplacedUpload upload) {
        List<String> hostnames = upload.nodes().stream()
                .map(node -> VolumeReasons.name(state, node))
                .distinct()
                .sorted()
                .toList();
        return new DataLoss(
                DataLoss.Kind.DISCARDED,
                upload.service(),
                upload.path(),
                upload.volume(),
                hostnames,
                "volume " + upload.volume()
                        + " replaces the tasks' own copies, and changes on other nodes will be lost",
                "stackctl cp " + DiscardedVolumes.quoted(upload.service() + ".SLOT:" + upload.path()) + " DIRECTORY");
    }
}
