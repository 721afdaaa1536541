package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Finishes the plans for specs that are already stored: a rollback, and the second half of a deploy with pre-deploy
 * commands. A deploy checks names and references while it resolves the compose file, so these plans must check them again.
 */
final class RevisionChecks {
    private RevisionChecks() {}

    /** Runs all checks and returns their refusals. {@code revision} is the revision whose specs are planned. */
    static List<Refusal> run(PlanDraft draft, long revision) {
        ClusterState state = draft.state();
        var missing = new TreeSet<Subject>();
        var after = state.with(draft.changes);
        for (var planned : draft.planned) {
            if (planned.before().isEmpty()) {
                Owners.services(after)
                        .filter(other -> other.name().equals(planned.spec().name())
                                && !other.id().equals(planned.after().id()))
                        .forEach(other -> draft.refuseNameInUse(Subject.of(other), other.stack()));
            }
            if (planned.changesVersion()) {
                missing.addAll(References.missing(state, planned.spec()));
            }
        }
        missing.forEach(subject ->
                draft.refusals.add(new Refusal.RevisionNeeds(draft.spec().name(), revision, subject)));
        if (draft.refusals.isEmpty()) {
            ServiceChecks.run(draft);
        }
        return List.copyOf(draft.refusals);
    }

    /** The plan from one revision to another; if they are the same, it creates none. */
    static StackPlan plan(PlanDraft draft, long from, long to, List<String> warnings) {
        draft.steps.sort(Comparator.comparing(PlanStep::subject));
        return new StackPlan(
                draft.spec().name(),
                "",
                from,
                to,
                draft.steps,
                List.of(),
                PlacementPreview.NOTHING,
                warnings,
                draft.changes,
                to == from ? List.of() : DataLosses.of(draft),
                List.of(),
                List.of());
    }
}
