package io.stackctl.outage;

import io.stackctl.outage.Outage.Remedy;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Recognizes the services whose tasks Traefik calls directly, so that it misses their removal from the load balancers. */
final class TraefikRouting {
    /** The default of Traefik's {@code providers.swarm.refreshSeconds}. */
    private static final Duration REFRESH = Duration.ofSeconds(15);

    private TraefikRouting() {}

    /** For a deploy that stops serving tasks. Traefik follows the old labels until its next refresh. */
    static Optional<Outage> outage(ServiceVersion old, ServiceVersion next) {
        if (!isRouted(old.spec()) || !isRouted(next.spec())) {
            return Optional.empty();
        }
        if (next.spec().timings().drain().compareTo(REFRESH) > 0
                || (usesVirtualIp(old.spec()) && usesVirtualIp(next.spec()))) {
            return Optional.empty();
        }
        Remedy remedy = next.spec().endpointMode() == EndpointMode.VIP ? Remedy.LBSWARM : Remedy.LONGER_DRAIN;
        return Optional.of(
                Outage.of(old.shortName(), Outage.Kind.TRAEFIK, List.of()).avoidedBy(remedy));
    }

    /** Traefik exposes a service without {@code traefik.enable} by default. */
    private static boolean isRouted(ServiceSpec spec) {
        return flag(spec, "traefik.enable")
                .orElseGet(() -> spec.labels().keySet().stream()
                        .anyMatch(key -> key.toLowerCase(Locale.ROOT).startsWith("traefik.")));
    }

    /** The second label is that of Traefik 2. */
    private static boolean usesVirtualIp(ServiceSpec spec) {
        return spec.endpointMode() == EndpointMode.VIP
                && flag(spec, "traefik.swarm.lbswarm")
                        .or(() -> flag(spec, "traefik.docker.lbswarm"))
                        .orElse(false);
    }

    private static Optional<Boolean> flag(ServiceSpec spec, String key) {
        return spec.labels().entrySet().stream()
                .filter(label -> label.getKey().equalsIgnoreCase(key))
                .map(label ->
                        List.of("true", "t", "1").contains(label.getValue().toLowerCase(Locale.ROOT)))
                .findFirst();
    }
}
