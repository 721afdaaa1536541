package io.stackctl.plan;

import io.stackctl.backup.BackupCoverage;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.CoverageGap;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.mount.HostFiles;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Stops the services of a restored cluster whose host directories are gone and have no backup, so that none starts on
 * whatever a new host has at the path.
 *
 * @param warnings name each directory, and the command that starts its service
 */
public record LostDirectories(List<String> paths, List<Change> changes, List<String> warnings) {
    /** A service keeps running if {@code isLost} is false for the directory of any of its replicas. */
    public static LostDirectories of(ClusterState saved, BiPredicate<NodeId, String> isLost, Instant now) {
        List<CoverageGap> unsaved = BackupCoverage.gaps(saved, new BackupSources(saved)).stream()
                .filter(gap -> gap.reason() == CoverageGap.Reason.HOST_PATH)
                .toList();
        var paths = new ArrayList<String>();
        var changes = new ArrayList<Change>();
        var warnings = new ArrayList<String>();
        for (Service service : saved.services()) {
            if (service.stopped() || service.removing() || !saved.specs().contains(service.spec())) {
                continue;
            }
            SortedMap<String, Boolean> lostByPath = lostByPath(saved, service, isLost);
            List<String> lost = unsaved.stream()
                    .filter(gap -> gap.services().contains(service.name()))
                    .map(gap -> AnonymousVolumes.normalizePath(gap.name()))
                    .filter(path -> lostByPath.getOrDefault(path, false))
                    .toList();
            if (!lost.isEmpty()) {
                paths.addAll(lost);
                changes.add(new Change.PutService(ServiceOperations.stopped(service, now)));
                // An agent could otherwise start such a task before the reconciler has stopped it.
                saved.tasks()
                        .of(service.id())
                        .values()
                        .filter(task -> task.node()
                                .filter(node -> isLost.test(node, lost.getFirst()))
                                .isPresent())
                        .forEach(task -> changes.add(new Change.RemoveTask(task.key())));
                warnings.add("service " + service.name() + " is stopped, because no backup has its files in "
                        + String.join(", ", lost)
                        + "; put them on a node, constrain the service to that node, and run `stackctl start "
                        + service.name() + "`");
            }
        }
        return new LostDirectories(paths.stream().distinct().toList(), changes, warnings);
    }

    private static SortedMap<String, Boolean> lostByPath(
            ClusterState saved, Service service, BiPredicate<NodeId, String> isLost) {
        var lost = new TreeMap<String, Boolean>();
        for (SlotTasks slotTasks : SlotTasks.all(saved.tasks().of(service.id()))) {
            HostFiles.inUse(saved, saved.spec(service), slotTasks.slot(), slotTasks.tasks())
                    .forEach(files -> lost.merge(
                            files.storage(), isLost.test(files.node(), files.storage()), Boolean::logicalAnd));
        }
        return lost;
    }
}
