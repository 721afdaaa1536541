package io.stackctl.node.control.loop;

import io.stackctl.cluster.Acceptance;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.Request.Planned;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.Owners;
import io.stackctl.plan.StoppedServices;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Refuses a request whose hazards are not all accepted, and otherwise records the consent with its changes. */
public final class HazardGate {
    /** A refusal must fit in the metadata of a response. Any further hazards are listed once these are accepted. */
    private static final int MAX_LISTED = 200;

    private HazardGate() {}

    /**
     * Plans the request, and judges its hazards. The refusal that {@code forbidden} finds comes before any hazard, because
     * consent could not lift it.
     */
    public static <T> Request.Decision<T> decide(
            Request<T> request,
            ClusterState state,
            Request.Context context,
            Function<List<Change>, Optional<RequestError>> forbidden) {
        return switch (request.plan(state, context)) {
            case Request.Decision<T> decision -> decision;
            case Planned.Hazardous<T>(var change, var risk) -> {
                List<Hazard> unaccepted = risk.consent().unaccepted(risk.hazards());
                yield unaccepted.isEmpty()
                        ? change.mapChanges(changes -> withConsent(state, changes, risk, context.now()))
                        : new Planned.Refused<>(
                                forbidden.apply(change.changes()).orElseGet(() -> refusal(unaccepted, risk)));
            }
        };
    }

    private static RequestError refusal(List<Hazard> unaccepted, Risk risk) {
        List<Hazard> listed = unaccepted.stream().limit(MAX_LISTED).toList();
        return new RequestError(RequestError.Kind.HAZARD, risk.refusal(listed), List.of(), List.of(), listed);
    }

    private static List<Change> withConsent(ClusterState before, List<Change> changes, Risk risk, Instant now) {
        ClusterState after = before.with(changes);
        var all = new ArrayList<>(changes);
        all.addAll(StoppedServices.confirm(after, risk.hazards()));
        Owners.stack(after, risk.stack()).ifPresent(stack -> {
            var acceptances = new ArrayList<>(stack.acceptances());
            acceptances.add(new Acceptance(now, risk.consent().author(), "", HazardText.tokens(risk.hazards())));
            all.add(new Change.PutStack(stack.withAcceptances(acceptances)));
        });
        return all;
    }
}
