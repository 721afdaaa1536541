package io.stackctl.backup;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the nodes that receive restored volumes. It remembers its assignments, so later choices take earlier ones
 * into account.
 */
public final class RestorePlacement {
    private final ClusterState state;
    private final VolumeUsers users;
    private final SharedStorage sharedStorage;
    private final SortedSet<VolumeCopy> occupiedCopies = new TreeSet<>();
    private final SortedMap<NodeId, Integer> copyCountByNode = new TreeMap<>();

    /**
     * {@code restoresToPlace} lists the restores that are about to be placed; any nodes assigned to them earlier are ignored.
     */
    RestorePlacement(ClusterState state, List<PlannedRestore> restoresToPlace) {
        this.state = state;
        this.sharedStorage = new SharedStorage(state);
        this.users = VolumeUsers.of(state);
        state.volumes().forEach(volume -> volume.nodes().forEach(node -> recordCopy(volume.name(), node)));
        PlannedRestore.all(state).stream()
                .filter(other -> restoresToPlace.stream()
                        .noneMatch(planned ->
                                planned.volume().equals(other.volume()) && planned.isOfSameCopy(other.restore())))
                .forEach(other -> other.restore().to().ifPresent(node -> recordCopy(other.volume(), node)));
    }

    private void recordCopy(String volume, NodeId node) {
        if (occupiedCopies.add(new VolumeCopy(volume, node))) {
            copyCountByNode.merge(node, 1, Integer::sum);
        }
    }

    /**
     * Splits restores into groups that need the same node. Volumes without a recorded location stay together if they
     * were on one node.
     */
    public static List<List<PlannedRestore>> groups(ClusterState state, List<PlannedRestore> restores) {
        return Groups.of(restores, planned -> {
            var colocated = VolumeOperations.group(
                    state, planned.volume(), planned.restore().from());
            return Stream.concat(
                            Stream.of(planned.restore().snapshot()),
                            colocated.isEmpty()
                                            && VolumeCopy.volume(state, planned.volume())
                                                    .restores()
                                                    .isEmpty()
                                    ? Stream.of("")
                                    : colocated.stream().map(LocalVolume::name))
                    .map(key -> planned.restore().from() + " " + key);
        });
    }

    /** Assigns a node to each unfinished restore that has none, or records why no node is suitable. */
    public static List<Change> placeUnfinished(ClusterState state) {
        var unplaced = PlannedRestore.all(state).stream()
                .filter(planned -> !planned.restore().snapshot().isEmpty()
                        && planned.restore()
                                .to()
                                .filter(state.nodes()::contains)
                                .isEmpty())
                .toList();
        if (unplaced.isEmpty()) {
            return List.of();
        }
        var placement = new RestorePlacement(state, unplaced);
        // Place first the copies whose original hostname still exists, so that no other copy takes that node.
        var groups = groups(state, unplaced).stream()
                .sorted(Comparator.comparing(
                        group -> state.nodes().values().noneMatch(node -> hasOriginalHostname(group, node))))
                .toList();
        var updated = new ArrayList<PlannedRestore>();
        for (var group : groups) {
            try {
                updated.addAll(placement.assign(group, placement.choose(group)));
            } catch (RestoreRefusal refusal) {
                group.forEach(planned -> updated.add(new PlannedRestore(
                        planned.volume(), planned.restore().withError(String.valueOf(refusal.getMessage())))));
            }
        }
        return RestoreOperations.store(state, updated);
    }

    private static boolean hasOriginalHostname(List<PlannedRestore> group, Node node) {
        return node.description().hostname().equals(group.getFirst().restore().hostname());
    }

    NodeId choose(List<PlannedRestore> group) throws RestoreRefusal {
        var ready = state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.READY)
                .toList();
        int needed = group.getFirst().restore().minimumNodes();
        if (ready.size() < needed) {
            throw new RestoreRefusal("only " + ready.size() + " of " + needed + " nodes are ready; join the others");
        }
        var allowed = ready.stream()
                .filter(node -> node.takesNewTasks()
                        && serviceExcludingNode(group, node).isEmpty())
                .toList();
        var related = services(group)
                .flatMap(spec -> VolumeMount.of(spec).stream())
                .filter(VolumeMount::pinsToNode)
                .map(VolumeMount::name)
                .filter(name -> group.stream().noneMatch(planned -> shareMount(planned.volume(), name)))
                .toList();
        return allowed.stream()
                .filter(node -> conflictingVolume(group, node.id()).isEmpty())
                .min(Comparator.comparing((Node node) -> related.stream()
                                .noneMatch(name -> occupiedCopies.contains(new VolumeCopy(name, node.id()))))
                        .thenComparing(node -> !hasOriginalHostname(group, node))
                        .thenComparing(node -> copyCountByNode.getOrDefault(node.id(), 0)))
                .map(Node::id)
                .orElseThrow(() -> new RestoreRefusal(
                        allowed.isEmpty()
                                ? "no active node meets the placement constraints of the services of volume "
                                        + group.getFirst().volume() + "; join or label one"
                                : "every suitable node has another copy of volume "
                                        + group.getFirst().volume() + "; join another node"));
    }

    /** Whether both volume names come from one mount, whose name template gives each replica its own volume. */
    private boolean shareMount(String name, String other) {
        return users.of(name).stream()
                .anyMatch(user -> AnonymousVolumes.mounts(user.spec()).stream()
                        .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                                && VolumeNames.of(user.spec(), volume).containsAll(List.of(name, other))));
    }

    /** Returns a volume of the group for which the node already has, or will get, a copy, or has shared storage. */
    Optional<String> conflictingVolume(List<PlannedRestore> group, NodeId node) {
        return group.stream()
                .map(PlannedRestore::volume)
                .filter(name -> occupiedCopies.contains(new VolumeCopy(name, node))
                        || sharedStorage.nodesReporting(name).contains(node))
                .findFirst();
    }

    /** Returns a service that needs the group's data and whose placement constraints exclude the node. */
    Optional<String> serviceExcludingNode(List<PlannedRestore> group, Node node) {
        return services(group)
                .filter(spec -> !Constraints.allowed(spec.placement()).test(node))
                .map(ServiceSpec::name)
                .findFirst();
    }

    private Stream<ServiceSpec> services(List<PlannedRestore> group) {
        return group.stream().flatMap(planned -> {
            var volume = VolumeCopy.volume(state, planned.volume());
            var localServices = volume.claimsOn(planned.restore().from()).stream()
                    .map(Claim::service)
                    .toList();
            // Ignore a service that uses only the volume's copies on other nodes.
            return users.of(planned.volume()).stream()
                    .filter(user -> !user.derived()
                            && (localServices.isEmpty() || user.mount().pinsToNode()))
                    .map(VolumeUsers.User::spec)
                    .filter(spec -> localServices.isEmpty()
                            || localServices.contains(spec.name())
                            || volume.claims()
                                    .keys()
                                    .noneMatch(claim -> claim.service().equals(spec.name())));
        });
    }

    List<PlannedRestore> assign(List<PlannedRestore> group, NodeId node) {
        group.forEach(planned -> recordCopy(planned.volume(), node));
        return group.stream()
                .map(planned -> new PlannedRestore(
                        planned.volume(), planned.restore().withTarget(node).withError("")))
                .toList();
    }
}
