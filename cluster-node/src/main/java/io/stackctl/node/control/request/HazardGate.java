package io.stackctl.node.control.request;

import io.stackctl.cluster.Acceptance;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.Owners;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Refuses a change whose hazards are not all accepted, and records in the stack who accepted them. It is open while a
 * manager is older, so that the outcome does not depend on which manager leads.
 */
public record HazardGate(ClusterState before, Request.Context context, Consent consent) {
    /** A refusal must fit in the metadata of a response. Any further hazards are listed once these are accepted. */
    private static final int MAX_LISTED = 200;

    public Instant now() {
        return context.now();
    }

    /** Returns the change or its refusal. The history of the named stack, if it exists, records the consent. */
    public <T> Request.Planned<T> pass(Request.Planned.Accepted<T> planned, List<Hazard> found, String stack) {
        return pass(planned, found, stack, HazardText::withLabel);
    }

    /** {@code text} describes the hazards to a client that can only show a message, and says how it accepts them. */
    <T> Request.Planned<T> pass(
            Request.Planned.Accepted<T> planned,
            List<Hazard> found,
            String stack,
            Function<List<Hazard>, List<String>> text) {
        List<Hazard> hazards = found.stream()
                .filter(hazard -> !context.disproven().contains(hazard.token()))
                .toList();
        if (hazards.isEmpty()) {
            return planned;
        }
        List<Hazard> unaccepted = consent.unaccepted(hazards);
        return unaccepted.isEmpty()
                ? new Request.Planned.Accepted<>(withAcceptance(planned.changes(), hazards, stack), planned.reply())
                : new Request.Planned.Refused<>(refusal("nothing was changed", unaccepted, text));
    }

    static RequestError refusal(String effect, List<Hazard> unaccepted, Function<List<Hazard>, List<String>> text) {
        List<Hazard> listed = unaccepted.stream().limit(MAX_LISTED).toList();
        String message = "refused; " + effect + "\n" + String.join("\n", text.apply(listed));
        return new RequestError(RequestError.Kind.HAZARD, message, List.of(), List.of(), listed);
    }

    private List<Change> withAcceptance(List<Change> changes, List<Hazard> hazards, String name) {
        Optional<Stack> stack = Owners.stack(before.with(changes), name);
        if (stack.isEmpty()) {
            return changes;
        }
        var acceptances = new ArrayList<>(stack.get().acceptances());
        acceptances.add(new Acceptance(now(), consent.author(), "", HazardText.tokens(hazards)));
        var all = new ArrayList<>(changes);
        all.add(new Change.PutStack(stack.get().withAcceptances(acceptances)));
        return all;
    }
}
