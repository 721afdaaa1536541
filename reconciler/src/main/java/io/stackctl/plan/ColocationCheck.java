package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.plan.Refusal.Unplaceable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Optional;

/**
 * Reports services that must run on the same node but cannot. If they share Linux namespaces, the deploy is refused,
 * because they could not start; otherwise it gets a warning.
 */
final class ColocationCheck {
    private ColocationCheck() {}

    /** {@code planned} is the cluster state with the plan's changes applied. */
    static void check(PlanDraft draft, ClusterState planned) {
        var changed = draft.planned.stream()
                .filter(PlannedService::changesVersion)
                .map(PlannedService::spec)
                .toList();
        var namespaceSharers = Owners.services(planned)
                .filter(service -> draft.owns(service.stack()))
                .flatMap(service -> planned.specs().get(service.spec()).stream())
                .filter(spec -> !SharedNamespaces.of(spec).isEmpty())
                .filter(spec ->
                        changed.stream().anyMatch(other -> other.equals(spec) || SharedNamespaces.joins(spec, other)))
                .toList();
        if (namespaceSharers.isEmpty()) {
            return;
        }
        var after = VolumeCheck.withoutPruned(draft, planned);
        var scheduler = new VolumeScheduler(after);
        for (var spec : namespaceSharers) {
            int wanted = TaskCounts.wanted(after, spec);
            if (wanted > 0 && scheduler.service(spec.name()).isPresent()) {
                SharedNamespaces.owners(spec).stream()
                        .flatMap(name -> scheduler.service(name).stream())
                        .map(after::spec)
                        .filter(owner -> SharedNamespaces.joins(spec, owner))
                        .flatMap(owner -> modeConflict(spec, owner).stream())
                        .findFirst()
                        .or(() -> scheduler.whyNamespacesCannotShareNode(after, spec))
                        .ifPresent(reason -> draft.refusals.add(new Unplaceable(
                                spec.name(), 0, wanted, List.of(new Unplaceable.NodeReason("all nodes", reason)))));
            }
        }
    }

    private static Optional<String> modeConflict(ServiceSpec spec, ServiceSpec owner) {
        var joins = "it joins the namespaces of " + owner.name() + ", which ";
        return switch (owner.mode()) {
            case Mode.Global _ -> Optional.empty();
            case Mode.Replicated _
            when spec.mode().onEachNode() -> Optional.of(joins + "does not run on every node; make both global");
            case Mode.Replicated(int replicas) ->
                Optional.of(joins + "has " + replicas + " replicas; run one, or make both services global")
                        .filter(_ -> replicas > 1);
            case Mode.ReplicatedJob _, Mode.GlobalJob _ ->
                Optional.of(joins + "is a job; join a service that keeps running");
        };
    }

    static List<String> warnings(PlanDraft draft, ClusterState planned) {
        var grouped = draft.planned.stream()
                .map(PlannedService::spec)
                .filter(Colocation::hasPeers)
                .toList();
        if (grouped.isEmpty()) {
            return List.of();
        }
        var after = VolumeCheck.withoutPruned(draft, planned);
        var scheduler = new VolumeScheduler(after);
        return grouped.stream()
                .flatMap(spec -> scheduler.whyGroupCannotShareNode(after, spec).stream())
                .distinct()
                .toList();
    }
}
