package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.release.ReservedSpecs;
import java.util.List;

/** Refuses a name or a published port that an unfinished release of a stack has reserved. */
final class ReservationCheck {
    private ReservationCheck() {}

    static void check(PlanDraft draft) {
        ReservedSpecs.reserved(draft.state())
                // Ignore the stack's own reservations: a plan for the whole stack replaces that stack's release.
                .filter(claim -> !(draft.isStackPlan() && claim.stack().id().equals(draft.stackId())))
                .forEach(claim -> draft.planned.stream()
                        .filter(planned -> planned.changesVersion()
                                && !planned.after().id().equals(claim.service()))
                        .forEach(planned -> check(draft, planned, claim)));
    }

    private static void check(PlanDraft draft, PlannedService planned, ReservedSpecs.Reservation claim) {
        if (planned.before().isEmpty()
                && planned.spec().name().equals(claim.spec().name())) {
            draft.refusals.add(reserved("the name \"" + claim.spec().name() + "\"", claim));
        }
        var currentPorts = planned.before().map(Service::ports).orElse(List.of());
        planned.spec().ports().stream()
                .filter(port -> currentPorts.stream().noneMatch(port::overlaps))
                .filter(port ->
                        claim.spec().ports().stream().anyMatch(other -> PortConflicts.portsConflict(port, other)))
                .forEach(port ->
                        draft.refusals.add(reserved("port " + port.published().orElseThrow(), claim)));
    }

    private static Refusal reserved(String resource, ReservedSpecs.Reservation claim) {
        return new Refusal.Reserved(resource, claim.spec().name(), claim.stack().name(), claim.revision());
    }
}
