package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeAffinity;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the volumes of which a change would give a service's replicas separate copies for the first time. A replica stays
 * with its data, so only a replica that has none yet can cause that.
 */
final class SplitHazards {
    private record Candidate(ServiceSpec spec, String volume) {}

    private SplitHazards() {}

    static List<Hazard> of(PlanDraft draft, ClusterState planned) {
        var candidates = new ArrayList<Candidate>();
        for (PlannedService service : draft.planned) {
            if (service.changesVersion()) {
                writtenByAllReplicas(service.spec()).stream()
                        .filter(volume -> isNewRisk(service, volume))
                        .forEach(volume -> candidates.add(new Candidate(service.spec(), volume)));
            }
        }
        if (candidates.isEmpty()) {
            return List.of();
        }
        ClusterState after = VolumeCheck.withoutPruned(draft, planned);
        ClusterState placed = NewVolumeCopies.record(draft, after);
        var storage = new SharedStorage(after);
        var scheduler = new VolumeScheduler(after);
        return candidates.stream()
                .filter(candidate -> !storage.isShared(record(after, candidate.volume())))
                .filter(candidate -> record(after, candidate.volume()).nodes().size() <= 1)
                .filter(candidate -> maySplit(candidate, after, placed, scheduler))
                .map(candidate -> hazard(candidate, after))
                .toList();
    }

    /** The node-local volumes that several replicas write under one name, unless each is meant to have its own node. */
    private static List<String> writtenByAllReplicas(ServiceSpec spec) {
        if (replicas(spec) < 2
                || !VolumeMount.any(spec)
                || RunOnce.source(spec).isPresent()
                || hasOneReplicaPerNode(spec)) {
            return List.of();
        }
        List<VolumeMount> ofSecondReplica = VolumeMount.of(spec, new Slot.Replica(2));
        return VolumeMount.of(spec, new Slot.Replica(1)).stream()
                .filter(mount -> mount.pinsToNode() && !mount.readOnly() && ofSecondReplica.contains(mount))
                .filter(mount -> mount.files() != VolumeMount.Files.SPREAD)
                .map(VolumeMount::name)
                .toList();
    }

    private static boolean hasOneReplicaPerNode(ServiceSpec spec) {
        return spec.placement().maxReplicasPerNode() == 1
                || spec.ports().stream()
                        .anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST
                                && port.published().isPresent());
    }

    /** False if the live spec has the same risk, as when an accepted release is retried before its tasks are placed. */
    private static boolean isNewRisk(PlannedService service, String volume) {
        return service.liveSpec()
                .filter(live -> replicas(live) >= replicas(service.spec())
                        && live.placement()
                                .constraints()
                                .equals(service.spec().placement().constraints())
                        && writtenByAllReplicas(live).contains(volume))
                .isEmpty();
    }

    /**
     * Whether the scheduler would separate the replicas now, or would be free to once another node is available.
     *
     * @param placed {@code after} with the locations that the scheduler would choose now
     */
    private static boolean maySplit(
            Candidate candidate, ClusterState after, ClusterState placed, VolumeScheduler scheduler) {
        ServiceSpec spec = candidate.spec();
        List<LocalVolume.Claim> claims = IntStream.rangeClosed(1, Math.min(replicas(spec), Limits.VOLUME_CLAIMS))
                .mapToObj(slot -> new LocalVolume.Claim(spec.name(), slot))
                .toList();
        LocalVolume known = record(after, candidate.volume());
        Optional<LocalVolume.Claim> newest = claims.reversed().stream()
                .filter(claim -> known.claims().get(claim).isEmpty())
                .findFirst();
        SortedSet<NodeId> eligible = new TreeSet<>(after.nodes()
                .values()
                .filter(Constraints.allowed(spec.placement()))
                .map(Node::id)
                .toList());
        if (newest.isEmpty() || eligible.size() < 2) {
            return false;
        }
        LocalVolume expected = record(placed, candidate.volume());
        var nodes = new TreeSet<NodeId>();
        claims.forEach(claim -> expected.claims().get(claim).ifPresent(nodes::add));
        if (nodes.size() > 1) {
            return true;
        }
        NodeId home = nodes.isEmpty() ? expected.nodes().stream().findFirst().orElse(eligible.first()) : nodes.first();
        // Put all other replicas on one node, and ask where the newest may run.
        ClusterState together = placed;
        for (String name : writtenByAllReplicas(spec)) {
            LocalVolume before = record(after, name);
            LocalVolume volume = record(placed, name).with(home, LocalVolume.Copy.CURRENT);
            for (LocalVolume.Claim claim : claims) {
                if (before.claims().get(claim).isEmpty()) {
                    volume = claim.equals(newest.get()) ? volume.without(claim) : volume.with(claim, home);
                }
            }
            together = together.with(new Change.PutVolume(volume));
        }
        var slot = new Slot.Replica(newest.get().slot());
        return switch (scheduler.allowed(together, spec, slot)) {
            case VolumeAffinity.Nodes.Any _ ->
                scheduler.onlyNode(together, spec, slot).isEmpty();
            case VolumeAffinity.Nodes.Only(var allowed, var _) -> !allowed.contains(home);
            case VolumeAffinity.Nodes.Preferred(var preferred) -> !preferred.contains(home);
            case VolumeAffinity.Nodes.Split _ -> false;
        };
    }

    private static LocalVolume record(ClusterState state, String volume) {
        return state.volumes().get(volume).orElseGet(() -> LocalVolume.named(volume));
    }

    private static int replicas(ServiceSpec spec) {
        return spec.mode() instanceof Mode.Replicated(int replicas) ? replicas : 0;
    }

    private static Hazard hazard(Candidate candidate, ClusterState state) {
        return new Hazard(
                Hazard.Kind.SPLIT,
                candidate.volume(),
                "the " + replicas(candidate.spec()) + " replicas of "
                        + candidate.spec().name() + " would use separate copies of volume " + candidate.volume()
                        + ", one on each node",
                List.of(
                        "To share the data, use a volume driver for shared storage, or "
                                + (candidate.spec().placement().maxReplicasPerNode() > 0
                                        ? "remove max_replicas_per_node and "
                                        : "")
                                + "add the constraint:  "
                                + constraintToHome(
                                        state,
                                        candidate.volume(),
                                        Constraints.allowed(candidate.spec().placement())),
                        "If each replica keeps its own data, set max_replicas_per_node: 1; for a cache, set x-disposable: true"));
    }

    /** The constraint to the node that has the volume's data, or else to one of the eligible nodes, preferably a ready one. */
    static String constraintToHome(ClusterState state, String volume, Predicate<Node> eligible) {
        Stream<Node> holders = record(state, volume).nodes().stream().flatMap(id -> state.nodes().get(id).stream());
        Stream<Node> others = state.nodes()
                .values()
                .filter(eligible)
                .sorted(Comparator.comparing(node ->
                        node.status().state() != Node.State.READY || node.availability() != Node.Availability.ACTIVE));
        return ComposeLines.constraint(
                state, Stream.concat(holders, others).findFirst().orElseThrow());
    }
}
