package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the changes made to individual services since the stack's current revision. */
final class Drifts {
    private final PlanDraft draft;
    private final List<Drift> found = new ArrayList<>();

    private Drifts(PlanDraft draft) {
        this.draft = draft;
    }

    static List<Drift> of(PlanDraft draft) {
        var drifts = new Drifts(draft);
        draft.revision().ifPresent(revision -> revision.services().forEach(drifts::compare));
        return drifts.found;
    }

    private void compare(String name, SpecKey deployed) {
        if (draft.context().origin().skips(draft.spec().name() + "_" + name)) {
            return; // This deploy does not revert the service's drift.
        }
        draft.state()
                .services()
                .get(deployed.service())
                .filter(service -> !service.removing())
                .ifPresentOrElse(live -> compare(name, deployed, live), () -> found.add(Drift.removed(name)));
    }

    private void compare(String name, SpecKey deployed, Service live) {
        var spec = draft.state().specs().get(deployed);
        if (spec.isPresent() && !live.version().equals(deployed.version())) {
            var running = draft.state().spec(live);
            // A restart only raises this counter, which no deploy reverts.
            SpecDiff.between(spec.get().withForceUpdate(running.forceUpdate()), running.withUnsetOf(spec.get()))
                    .fields()
                    .forEach(field -> found.add(new Drift(name, Optional.of(field))));
        }
    }
}
