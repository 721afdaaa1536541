package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the volumes that a change would split for the first time, because their services have no node in common. */
final class SeparatedServices {
    private record Pair(String volume, ServiceSpec changed, ServiceSpec other) {}

    private SeparatedServices() {}

    /** Returns at most one hazard for each volume, and none for the subjects of {@code known}. */
    static List<Hazard> hazards(PlanDraft draft, ClusterState planned, List<Hazard> known) {
        List<PlannedService> constrained = draft.planned.stream()
                .filter(service -> service.changesVersion()
                        && !service.spec().placement().constraints().isEmpty()
                        && VolumeMount.any(service.spec()))
                .toList();
        if (constrained.isEmpty()) {
            return List.of();
        }
        ClusterState after = VolumeCheck.withoutPruned(draft, planned);
        SortedMap<String, List<ServiceSpec>> users = VolumeSharing.users(draft, after);
        var pairs = new TreeMap<String, Pair>();
        for (PlannedService service : constrained) {
            for (VolumeMount mount : VolumeMount.of(service.spec())) {
                if (mount.pinsToNode()
                        && mount.files() != VolumeMount.Files.SPREAD
                        && copies(after, mount.name()) <= 1
                        && isNewUse(service, mount)) {
                    users.getOrDefault(mount.name(), List.of()).stream()
                            .filter(other -> sharesWrites(other, mount) && areApart(after, service.spec(), other))
                            .findFirst()
                            .ifPresent(other ->
                                    pairs.putIfAbsent(mount.name(), new Pair(mount.name(), service.spec(), other)));
                }
            }
        }
        known.forEach(hazard -> pairs.remove(hazard.subject()));
        if (pairs.isEmpty()) {
            return List.of();
        }
        ClusterState placed = NewVolumeCopies.record(draft, after);
        return pairs.values().stream()
                .filter(pair -> copies(placed, pair.volume()) > 1)
                .map(pair -> hazard(pair, after))
                .toList();
    }

    /** False if the live spec has the same risk, as when an accepted release is retried before its tasks are placed. */
    private static boolean isNewUse(PlannedService service, VolumeMount mount) {
        return service.liveSpec()
                .filter(live -> live.placement()
                                .constraints()
                                .equals(service.spec().placement().constraints())
                        && VolumeMount.of(live).contains(mount))
                .isEmpty();
    }

    /** Whether the service mounts the volume too, and at least one of the two writes it. */
    private static boolean sharesWrites(ServiceSpec other, VolumeMount mount) {
        return VolumeMount.of(other).stream()
                .anyMatch(theirs -> theirs.name().equals(mount.name())
                        && theirs.pinsToNode()
                        && !(theirs.readOnly() && mount.readOnly()));
    }

    /** Whether each service has a node, but no node meets the constraints of both. */
    private static boolean areApart(ClusterState state, ServiceSpec first, ServiceSpec second) {
        Predicate<Node> ofFirst = Constraints.all(first.placement().constraints());
        Predicate<Node> ofSecond = Constraints.all(second.placement().constraints());
        return state.nodes().values().anyMatch(ofFirst)
                && state.nodes().values().anyMatch(ofSecond)
                && state.nodes().values().noneMatch(ofFirst.and(ofSecond));
    }

    private static int copies(ClusterState state, String volume) {
        return state.volumes().get(volume).map(known -> known.nodes().size()).orElse(0);
    }

    private static Hazard hazard(Pair pair, ClusterState state) {
        return new Hazard(
                Hazard.Kind.SPLIT,
                pair.volume(),
                pair.changed().name() + " and " + pair.other().name() + " would use separate copies of volume "
                        + pair.volume() + ", because no node meets the constraints of both",
                List.of(
                        "To share the data, use a volume driver for shared storage, or give both only this constraint:  "
                                + SplitHazards.constraintToHome(
                                        state,
                                        pair.volume(),
                                        Constraints.all(pair.other().placement().constraints())),
                        "If each service keeps its own data, give each its own volume"));
    }
}
