package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.release.Canaries;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * Finds an update of one service that would give every task what only its canary runs. A deploy has no such hazard, because
 * it states the whole version that it releases.
 */
final class CanaryHazards {
    private CanaryHazards() {}

    /** {@code updated} is the service as planned, and {@code wanted} is its spec. */
    static Optional<Hazard> ofUpdate(ClusterState before, Service updated, ServiceSpec wanted) {
        return before.services()
                .get(updated.id())
                .filter(live -> updated.canary().isEmpty() && holdsTasksBack(before, live))
                .filter(live -> !replacesEveryChange(before, live, wanted))
                .map(live -> hazard(live, Owners.name(before, live.stack()).orElse(live.name())));
    }

    private static boolean holdsTasksBack(ClusterState state, Service live) {
        return Canaries.limitsReleasedReplicas(state, live)
                || live.canary()
                        .filter(slots -> TaskCounts.wanted(state, state.spec(live)) > slots)
                        .isPresent();
    }

    /** Whether nothing of the canary remains to be spread, as when a fixed image replaces the canary's image. */
    private static boolean replacesEveryChange(ClusterState state, Service live, ServiceSpec wanted) {
        ServiceSpec canary = state.spec(live);
        return live.previous()
                .flatMap(version -> state.specs().get(new SpecKey(live.id(), version)))
                .filter(old -> changedPaths(canary, wanted).containsAll(changedPaths(old, canary)))
                .isPresent();
    }

    private static List<String> changedPaths(ServiceSpec before, ServiceSpec after) {
        return SpecDiff.between(before, after).fields().stream()
                .filter(FieldChange::replacesTasks)
                .map(FieldChange::path)
                .toList();
    }

    private static Hazard hazard(Service live, String stack) {
        return new Hazard(
                Hazard.Kind.CANARY,
                live.name(),
                live.name() + " has a canary, and this update would give the canary's changes to all of its tasks",
                List.of(
                        "To discard the canary first, run: stackctl abort " + stack,
                        "To release it first, run: stackctl promote " + stack));
    }
}
