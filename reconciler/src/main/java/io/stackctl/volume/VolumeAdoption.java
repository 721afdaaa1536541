package io.stackctl.volume;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.storage.TasksBySpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the location of volumes that exist in the engines but are unknown to the cluster, before services that mount
 * them are planned.
 *
 * @param changes the volume location records, to be committed with the services
 * @param notes messages that explain which copy was chosen where a volume exists on several nodes
 * @param refusals error messages for the volumes that need a decision by the user
 * @param unsearched error messages for the volumes that were not found, while a node that counts as working has not responded. Such a node soon responds or is marked down
 */
public record VolumeAdoption(List<Change> changes, List<String> notes, List<String> refusals, List<String> unsearched) {
    /** The state of a volume as a node's engine reports it. */
    public enum EngineVolumeState {
        EMPTY,
        /** It has data, or the node cannot determine whether it is empty. */
        DATA,
        /** It is on shared storage, not on the node's disk. */
        SHARED
    }

    /** The volumes of each node that responded. */
    public record NodeVolumeReports(SortedMap<NodeId, SortedMap<String, EngineVolumeState>> nodes) {}

    private record VolumeUse(ServiceSpec spec, MountSpec.Volume mount) {
        /** The number of copies that the service's tasks can write. */
        int writableCopyCount() {
            if (mount.readOnly()) {
                return 0;
            }
            boolean hasCopyPerReplica =
                    !mount.shared() && VolumeNames.of(spec, mount).size() == 1;
            return hasCopyPerReplica && spec.mode() instanceof Mode.Replicated(int replicas)
                    ? Math.max(1, replicas)
                    : 1;
        }

        boolean external() {
            return !mount.described() && spec.labels().containsKey(Namespace.LABEL);
        }
    }

    public VolumeAdoption {
        changes = List.copyOf(changes);
        notes = List.copyOf(notes);
        refusals = List.copyOf(refusals);
        unsearched = List.copyOf(unsearched);
    }

    /**
     * The volumes whose location must be queried from the nodes. Usually there are none, because all have a location.
     */
    public static List<String> volumesWithoutLocation(ClusterState state, List<ServiceSpec> services) {
        return List.copyOf(uses(state, services).keySet());
    }

    public static VolumeAdoption of(ClusterState state, List<ServiceSpec> services, NodeVolumeReports reports) {
        var choices = new Choices(state, reports);
        uses(state, services).forEach(choices::decide);
        return new VolumeAdoption(choices.changes, choices.notes, choices.refusals, choices.unsearched);
    }

    private static SortedMap<String, List<VolumeUse>> uses(ClusterState state, List<ServiceSpec> services) {
        var uses = new TreeMap<String, List<VolumeUse>>();
        if (state.nodes().size() < 2) {
            return uses;
        }
        for (var spec : services) {
            boolean pinned = !spec.mode().onEachNode() && RunOnce.source(spec).isEmpty();
            for (var mount : AnonymousVolumes.mounts(spec)) {
                if (pinned
                        && mount instanceof MountSpec.Volume volume
                        && Mounts.of(spec, mount).isOnNodeDisk()) {
                    VolumeNames.of(spec, volume)
                            .forEach(name -> uses.computeIfAbsent(name, _ -> new ArrayList<>())
                                    .add(new VolumeUse(spec, volume)));
                }
            }
        }
        var sharedStorage = new SharedStorage(state);
        uses.keySet()
                .removeIf(name -> state.volumes()
                                .get(name)
                                .filter(known -> !known.nodes().isEmpty() || known.hasTransferOrRestore())
                                .isPresent()
                        || sharedStorage.isSharedEverywhere(name));
        if (!uses.isEmpty()) {
            // Skip volumes that tie running tasks to a node: the reconciler records their location from those tasks.
            TasksBySpec.matching(
                            state, spec -> VolumeMount.any(spec) && !spec.mode().onEachNode())
                    .filter(task ->
                            task.shouldRun() && task.alive() && task.node().isPresent())
                    .flatMap(task -> VolumeMount.of(state.spec(task.spec()), task.slot()).stream())
                    .filter(VolumeMount::pinsToNode)
                    .forEach(mount -> uses.remove(mount.name()));
        }
        return uses;
    }

    private static final class Choices {
        private final ClusterState state;
        private final NodeVolumeReports reports;
        private final SharedStorage sharedStorage;
        private final List<Change> changes = new ArrayList<>();
        private final List<String> notes = new ArrayList<>();
        private final List<String> refusals = new ArrayList<>();
        private final List<String> unsearched = new ArrayList<>();

        Choices(ClusterState state, NodeVolumeReports reports) {
            this.state = state;
            this.reports = reports;
            this.sharedStorage = new SharedStorage(state);
        }

        void decide(String name, List<VolumeUse> uses) {
            var volume = state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
            var allowed = allowed(uses);
            var withData = nodesWith(name, EngineVolumeState.DATA);
            var empty = nodesWith(name, EngineVolumeState.EMPTY);
            boolean exists = !withData.isEmpty() || !empty.isEmpty();
            // Ignore copies that are already recorded as old or incomplete: they were abandoned deliberately.
            withData.removeAll(volume.copies().keySet());
            empty.removeAll(volume.copies().keySet());
            var shared = nodesWithSharedStorage(name);
            if (!Collections.disjoint(shared, allowed)) {
                withData.retainAll(allowed);
                refuseIfAlsoLocal(name, uses, withData, shared);
                return;
            }
            if (!withData.isEmpty()) {
                choose(volume, uses, withData, empty, allowed);
                return;
            }
            if (!shared.isEmpty()) {
                return;
            }
            if (volume.copies().isEmpty()) {
                reportUnresponsiveNodes(name, uses, allowed, exists);
            }
            empty.retainAll(allowed);
            if (empty.size() == 1
                    && state.nodes()
                            .get(empty.first())
                            .filter(Node::takesNewTasks)
                            .isPresent()) {
                adopt(volume, empty);
            }
        }

        /** A node's response is more recent than its description. */
        private SortedSet<NodeId> nodesWithSharedStorage(String name) {
            var nodes = new TreeSet<>(sharedStorage.nodesReporting(name));
            nodes.removeAll(reports.nodes().keySet());
            nodes.addAll(nodesWith(name, EngineVolumeState.SHARED));
            return nodes;
        }

        /** Without a record, nothing shows whether the local data or the shared data is current. */
        private void refuseIfAlsoLocal(
                String name, List<VolumeUse> uses, SortedSet<NodeId> withData, SortedSet<NodeId> shared) {
            if (withData.isEmpty() || uses.stream().allMatch(use -> use.mount().readOnly())) {
                return;
            }
            refusals.add("volume " + name + " already has data on " + VolumeReasons.names(state, withData)
                    + ", but is shared storage on " + VolumeReasons.names(state, shared)
                    + "; choose the local data with `stackctl volume move --use-existing " + name
                    + " NODE`, or exclude its node with a placement constraint, and run the command again");
        }

        private void choose(
                LocalVolume volume,
                List<VolumeUse> uses,
                SortedSet<NodeId> withData,
                SortedSet<NodeId> empty,
                SortedSet<NodeId> allowed) {
            var usable = new TreeSet<>(withData);
            usable.retainAll(allowed);
            int writableCopies =
                    uses.stream().mapToInt(VolumeUse::writableCopyCount).max().orElse(0);
            var prefix = "volume " + volume.name() + " already has data on " + VolumeReasons.names(state, withData);
            if (writableCopies == 0 && usable.equals(allowed)) {
                // The volume has data on every node that may read it, so it does not restrict placement.
                return;
            }
            if (withData.size() == 1) {
                // If constraints exclude the node, the planner refuses the service.
                adopt(volume, withData);
                if (!empty.isEmpty()) {
                    notes.add(prefix + "; its tasks use that copy, because it is empty on "
                            + VolumeReasons.names(state, empty));
                }
            } else if (usable.size() == 1) {
                adopt(volume, usable);
                notes.add(prefix + "; its tasks use the copy on " + VolumeReasons.names(state, usable)
                        + ", because placement constraints exclude the others");
            } else if (!usable.isEmpty()
                    && (writableCopies == 0
                            || writableCopies >= usable.size()
                            || eachServiceHasOneNode(uses, usable))) {
                adopt(volume, usable);
                notes.add(prefix + "; its tasks use the separate copies on " + VolumeReasons.names(state, usable));
            } else {
                refusals.add(prefix + "; choose the copy to use with `stackctl volume move --use-existing "
                        + volume.name() + " NODE`, and run the command again");
            }
        }

        /** Whether each service's constraints allow exactly one of the nodes. */
        private boolean eachServiceHasOneNode(List<VolumeUse> uses, SortedSet<NodeId> nodes) {
            return uses.stream()
                    .allMatch(use -> allowed(List.of(use)).stream()
                                    .filter(node -> nodes.contains(node))
                                    .count()
                            == 1);
        }

        /** A node that could not be asked may well have the data of a volume that it last reported, or of an external one. */
        private void reportUnresponsiveNodes(
                String name, List<VolumeUse> uses, SortedSet<NodeId> allowed, boolean exists) {
            var unresponsive = new TreeSet<>(allowed);
            unresponsive.removeAll(reports.nodes().keySet());
            if (unresponsive.isEmpty()) {
                return;
            }
            var holders = new TreeSet<>(unresponsive);
            holders.removeIf(node -> !hasReported(node, name));
            if (!holders.isEmpty() && !exists && holders.stream().noneMatch(this::countsAsWorking)) {
                refusals.add("volume " + name + " exists only on " + VolumeReasons.names(state, holders)
                        + ", which did not respond; bring the node back, or start with an empty volume: run `docker volume create "
                        + name + "` on another node, and run the command again");
                return;
            }
            var unknown =
                    "may have its data on " + VolumeReasons.names(state, unresponsive) + ", which did not respond";
            if (uses.stream().noneMatch(VolumeUse::external)) {
                notes.add("volume " + name + " starts empty; if it is not new, it " + unknown);
                if (!exists && unresponsive.stream().anyMatch(this::countsAsWorking)) {
                    unsearched.add("volume " + name + " was not found, but " + unknown
                            + "; run the command again once the node responds or is down, or start with an empty volume: run `docker volume create "
                            + name + "` on another node");
                }
            } else if (exists) {
                notes.add("external volume " + name + " is empty, but " + unknown);
            } else {
                refusals.add("external volume " + name + " was not found, but " + unknown
                        + "; bring the node back, or start with an empty volume: run `docker volume create " + name
                        + "` on another node, and run the command again");
            }
        }

        private boolean hasReported(NodeId id, String volume) {
            return state.nodes()
                    .get(id)
                    .filter(node -> node.description().unrecordedVolumes().contains(volume))
                    .isPresent();
        }

        private boolean countsAsWorking(NodeId id) {
            return state.nodes()
                    .get(id)
                    .filter(node -> node.status().state() != Node.State.DOWN && !node.has(NodeCondition.Kind.ENGINE))
                    .isPresent();
        }

        private void adopt(LocalVolume volume, SortedSet<NodeId> nodes) {
            if (!state.volumes().contains(volume.name()) && state.volumes().size() + changes.size() >= Limits.VOLUMES) {
                refusals.add(VolumeReasons.limitReached(volume.name()).text());
                return;
            }
            var located = volume;
            for (var node : nodes) {
                located = located.with(node, LocalVolume.Copy.CURRENT);
            }
            changes.add(new Change.PutVolume(located));
        }

        private SortedSet<NodeId> nodesWith(String name, EngineVolumeState found) {
            var nodes = new TreeSet<NodeId>();
            reports.nodes().forEach((node, volumes) -> {
                if (volumes.get(name) == found && state.nodes().contains(node)) {
                    nodes.add(node);
                }
            });
            return nodes;
        }

        /** The nodes on which any of the services may run. */
        private SortedSet<NodeId> allowed(List<VolumeUse> uses) {
            var nodes = new TreeSet<NodeId>();
            for (var use : uses) {
                state.nodes()
                        .values()
                        .filter(Constraints.all(use.spec().placement().constraints()))
                        .forEach(node -> nodes.add(node.id()));
            }
            return nodes;
        }
    }
}
