package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that published ports are unique in the cluster. Several services may publish the same port in host mode,
 * because the scheduler keeps their tasks apart.
 */
final class PortConflicts {
    private final PlanDraft draft;
    private final TreeMap<Integer, List<PortClaim>> claims = new TreeMap<>();
    private final TreeSet<ServiceId> removedServices = new TreeSet<>();

    private record PortClaim(Service holder, PortSpec port, boolean pruned) {}

    private PortConflicts(PlanDraft draft) {
        this.draft = draft;
    }

    /**
     * Refuses conflicts. A service that the same plan prunes is removed immediately if another service takes its port.
     */
    static void check(PlanDraft draft) {
        var conflicts = new PortConflicts(draft);
        var planned = new TreeSet<ServiceId>();
        draft.planned.forEach(service -> planned.add(service.after().id()));
        Owners.services(draft.state())
                .filter(service -> !planned.contains(service.id()))
                .forEach(service ->
                        conflicts.claimPorts(service, draft.options().prune() && draft.owns(service.stack())));
        draft.planned.stream()
                .filter(service -> !service.changesVersion())
                .forEach(service -> conflicts.claimPorts(service.after(), false));
        draft.planned.stream().filter(PlannedService::changesVersion).forEach(service -> {
            conflicts.check(service.after());
            conflicts.claimPorts(service.after(), false);
        });
        if (draft.refusals.isEmpty()) {
            EncryptionCheck.checkPort(draft).ifPresent(draft.refusals::add);
        }
    }

    static boolean portsConflict(PortSpec port, PortSpec other) {
        return port.overlaps(other)
                && !(port.mode() == PortSpec.PublishMode.HOST && other.mode() == PortSpec.PublishMode.HOST);
    }

    private void claimPorts(Service service, boolean pruned) {
        for (var port : service.ports()) {
            port.published()
                    .ifPresent(number -> claims.computeIfAbsent(number, _ -> new ArrayList<>())
                            .add(new PortClaim(service, port, pruned)));
        }
    }

    private void check(Service service) {
        for (var port : service.ports()) {
            var others = port.published().map(claims::get).orElse(List.of());
            // Remove a pruned service that holds the port immediately, even in host mode: the new tasks could not be
            // placed next to the pruned service's tasks.
            others.stream()
                    .filter(other -> other.pruned() && port.overlaps(other.port()))
                    .forEach(this::removePrunedService);
            others.stream()
                    .filter(other -> !other.pruned() && portsConflict(port, other.port()))
                    .findFirst()
                    .ifPresent(other -> draft.refusals.add(new Refusal.PortTaken(
                            service.name(),
                            port,
                            other.holder().name(),
                            other.holder().id().value(),
                            other.port().mode(),
                            isLeftover(other.holder()))));
        }
    }

    private void removePrunedService(PortClaim other) {
        if (removedServices.add(other.holder().id())) {
            draft.changes.add(new Change.PutService(
                    other.holder().markedForRemoval(draft.context().now())));
        }
    }

    private boolean isLeftover(Service holder) {
        return draft.steps.stream()
                .anyMatch(step -> step instanceof PlanStep.Keep(var subject, var reason)
                        && reason == PlanStep.Keep.Reason.NOT_IN_FILES
                        && subject.equals(Subject.of(holder)));
    }
}
