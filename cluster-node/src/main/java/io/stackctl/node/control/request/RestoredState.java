package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.NodesNamed;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.wire.HostLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The cluster state after a restore. One manager returns, with a new disk and possibly on a different host, and the
 * other managers are removed. Stacks, workers, keys and tokens are unchanged.
 *
 * @param self the manager that this node becomes
 * @param removedNodes the other managers in the backup; after {@link #onNewHost}, also the restored manager's old node and
 *     the removed workers
 */
public record RestoredState(ClusterState state, Node self, List<Node> removedNodes) {
    public RestoredState {
        removedNodes = List.copyOf(removedNodes);
    }

    /** Thrown if the user named a node that cannot be restored. The message lists the valid choices. */
    public static final class NotInBackup extends Exception {
        private static final long serialVersionUID = 1;

        NotInBackup(String message) {
            super(message);
        }
    }

    /**
     * Converts a backup's state into a cluster with a single manager.
     *
     * @param requested the ID or name of the manager to restore
     * @param defaultManager the manager to restore if the user named none
     * @param address the advertised address, as HOST:PORT
     */
    public static RestoredState of(
            ClusterState backup, Optional<String> requested, NodeId defaultManager, String address, Instant now)
            throws NotInBackup {
        var found = NodesNamed.of(managers(backup), requested.orElse(defaultManager.value()));
        var before = found.only()
                .orElseThrow(() -> new NotInBackup(found.ambiguity()
                        .orElseGet(() -> "the backup has no manager " + found.name() + "; its managers are "
                                + names(managers(backup)))));
        var self = new Node(
                before.id(),
                before.incarnation() + 1,
                Node.Role.MANAGER,
                before.availability(),
                address.equals(before.status().address()) ? before.labels() : HostLabels.forOtherHost(before.labels()),
                before.description(),
                new Node.NodeStatus(Node.State.UNKNOWN, "", address),
                before.createdAt(),
                now);
        var removedNodes = ForceNewCluster.otherManagers(backup, self.id());
        var state = backup.with(List.of(new Change.PutNode(self)))
                .with(ForceNewCluster.removalChanges(backup, removedNodes, now))
                .with(resetTasks(backup, self.id(), now))
                .with(backup.volumes().values().map(RestoredState::resetVolume).toList())
                .restoredAs(
                        new Revision(backup.revision().value() + DisasterRecoveryLimits.RESTORE_REVISION_BUMP),
                        backup.at());
        return new RestoredState(state, self, removedNodes);
    }

    /**
     * Gives this host a new node ID, so that the cluster does not assume that it has the old manager's volumes, and
     * removes the workers that {@code keep} rejects.
     */
    public RestoredState onNewHost(Node former, NodeId id, Predicate<Node> keep, Instant now) {
        var renamed = new Node(
                id,
                self.incarnation(),
                Node.Role.MANAGER,
                self.availability(),
                HostLabels.forOtherHost(self.labels()),
                self.description(),
                self.status(),
                now,
                now);
        var after = state.with(ForceNewCluster.removalChanges(state, List.of(self), now));
        var removed = new ArrayList<>(removedNodes);
        removed.add(former);
        for (var worker : after.nodes().values().filter(keep.negate()).toList()) {
            removed.add(worker);
            after = after.with(List.of(
                    new Change.RemoveNode(worker.id()),
                    new Change.PutSettings(after.settings()
                            .withRemovedNode(
                                    worker.id(), now.plus(DisasterRecoveryLimits.MANAGER_BLOCK_DURATION), now))));
        }
        return new RestoredState(after.with(new Change.PutNode(renamed)), renamed, removed);
    }

    public RestoredState with(List<Change> changes) {
        return new RestoredState(state.with(changes), self, removedNodes);
    }

    /**
     * This host may have to prepare the manager's tasks again. A phase never goes back on a report, so they would count
     * as running while they wait for a volume or an image.
     */
    private static List<Change> resetTasks(ClusterState backup, NodeId self, Instant now) {
        var changes = new ArrayList<Change>();
        for (Task task : backup.tasks().values().toList()) {
            if (task.alive() && task.occupiesSlot() && task.node().equals(Optional.of(self))) {
                var status = Status.of(Phase.ASSIGNED, now, "assigned")
                        .withAnonymousVolumes(task.status().anonymousVolumes())
                        .withWrittenStorage(task.status().writtenStorage());
                changes.add(new Change.PutTask(task.reporting(status).serving(Serving.PENDING)));
            }
        }
        return changes;
    }

    /** Returns the state from which the only manager continues after it has lost the changes that followed {@code intact}. */
    public static ClusterState afterLostChanges(ClusterState intact) {
        return intact.with(intact.volumes()
                        .values()
                        .map(RestoredState::resetVolume)
                        .toList())
                .restoredAs(
                        new Revision(intact.revision().value() + DisasterRecoveryLimits.LOST_CHANGES_REVISION_BUMP),
                        intact.at());
    }

    /**
     * The disks have changed since the backup. A transfer may have completed, so its target must not be overwritten, and the
     * recorded standby copy has been replaced. Tasks may have written a project's files.
     */
    private static Change resetVolume(LocalVolume saved) {
        LocalVolume volume =
                saved.with(Optional.empty()).withStandby(saved.standby().map(_ -> StandbyState.EMPTY));
        for (var copy : saved.copies().entrySet()) {
            volume = volume.withUnwritten(copy.getKey(), false);
            if (copy.getValue() == LocalVolume.Copy.INCOMPLETE) {
                volume = volume.with(copy.getKey(), LocalVolume.Copy.RETIRED);
            }
        }
        return new Change.PutVolume(volume);
    }

    /** Names the volumes that may have failed over after the backup. */
    public List<String> standbyWarnings() {
        return state.volumes()
                .values()
                .filter(volume -> volume.standby().isPresent())
                .map(
                        volume -> "volume " + volume.name()
                                + " had a standby, so another node may have newer data, which is kept but not used; see docs/reference/standby.md#after-a-cluster-restore")
                .toList();
    }

    private static List<Node> managers(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .toList();
    }

    private static String names(List<Node> managers) {
        return managers.stream()
                .map(node -> node.description().hostname() + " (" + node.id() + ")")
                .collect(Collectors.joining(", "));
    }
}
