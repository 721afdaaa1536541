package io.stackctl.node.backup.manager;

import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.RestoredCopyMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The latest restores that this manager has committed. In the cluster state, they look like canceled ones. */
final class CompletedRestores {
    /** {@code kept}: the volume or absolute path that has the replaced data; empty if there was none. */
    private record Result(long revision, String kept) {}

    private final LinkedHashMap<RestoredCopyMessage, Result> results = new LinkedHashMap<>();

    synchronized void add(PlannedRestore planned, Revision revision, String kept) {
        results.putLast(RestoreTicket.entry(planned), new Result(revision.value(), kept));
        if (results.size() > BackupLimits.MAX_REMEMBERED_RESTORES) {
            results.pollFirstEntry();
        }
    }

    boolean includes(RestoreTicket ticket) {
        return ticket.plan().getCopiesList().stream()
                .allMatch(copy -> find(ticket, copy).isPresent());
    }

    private synchronized Optional<Result> find(RestoreTicket ticket, RestoredCopyMessage copy) {
        return Optional.ofNullable(results.get(copy))
                .filter(result -> result.revision() > ticket.plan().getRevision());
    }

    /** One line for each copy, and one cleanup command for each node. */
    List<String> report(ClusterState state, RestoreTicket ticket) {
        var lines = new ArrayList<String>();
        var keptVolumes = new TreeMap<String, List<String>>();
        for (RestoredCopyMessage copy : ticket.plan().getCopiesList()) {
            String hostname = VolumeReasons.name(state, new NodeId(copy.getNodeId()));
            String kept = find(ticket, copy).map(Result::kept).orElse("");
            lines.add("Restored " + copy.getVolume() + " on node " + hostname);
            if (kept.startsWith("/")) {
                lines.add("The previous data is kept in " + kept + " until you delete it");
            } else if (!kept.isEmpty()) {
                String node = VolumeRemedies.nodeArgument(state, new NodeId(copy.getNodeId()));
                keptVolumes.computeIfAbsent(node, _ -> new ArrayList<>()).add(kept);
            }
        }
        keptVolumes.forEach((node, volumes) -> {
            lines.add("To find the previous data, run: stackctl volume inspect " + String.join(" ", volumes));
            lines.add("The previous data is kept until you run: stackctl volume rm --node " + node + " "
                    + String.join(" ", volumes));
        });
        return lines;
    }
}
