package io.stackctl.outage;

import io.stackctl.outage.Outage.Remedy;
import io.stackctl.rollout.TraefikDrain;
import io.stackctl.spec.EndpointMode;
import java.util.List;
import java.util.Optional;

/** Finds the requests that Traefik sends to tasks that stop before its next refresh. */
final class TraefikRouting {
    private TraefikRouting() {}

    /** For a deploy that stops serving tasks without the {@link TraefikDrain}. */
    static Optional<Outage> outage(ServiceVersion old, ServiceVersion next) {
        if (!TraefikDrain.isRouted(old.spec())
                || !TraefikDrain.callsTasks(old.spec(), next.spec())
                || next.spec().timings().drain().compareTo(TraefikDrain.REFRESH) > 0) {
            return Optional.empty();
        }
        Remedy remedy = next.spec().endpointMode() == EndpointMode.VIP ? Remedy.LBSWARM : Remedy.LONGER_DRAIN;
        return Optional.of(
                Outage.of(old.shortName(), Outage.Kind.TRAEFIK, List.of()).avoidedBy(remedy));
    }
}
