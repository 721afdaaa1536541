package io.stackctl.rollout;

import io.stackctl.spec.Defaults;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Keeps a replaced task running until Traefik's swarm provider, which calls tasks directly, has refreshed its list of them. */
public final class TraefikDrain {
    /** The default of Traefik's {@code providers.swarm.refreshSeconds}. */
    public static final Duration REFRESH = Duration.ofSeconds(15);

    /** Traefik may delay a new configuration by another 2 seconds. */
    static final Duration DRAIN = REFRESH.plusSeconds(5);

    private TraefikDrain() {}

    /**
     * Returns how long a task drains. A spec does not record whether {@code x-drain} was set, so any other value than the default
     * counts as a choice.
     *
     * @param isReplaced whether another task already serves in its slot; otherwise a longer drain would delay that task
     */
    public static Duration of(ServiceSpec ofService, ServiceSpec ofTask, boolean isReplaced) {
        Duration drain = ofService.timings().drain();
        return isReplaced && drain.equals(Defaults.DRAIN) && callsTasks(ofTask, ofService) ? DRAIN : drain;
    }

    /** Whether Traefik connects to task addresses during this change. It follows the old labels until its next refresh. */
    public static boolean callsTasks(ServiceSpec old, ServiceSpec next) {
        return isRouted(next) && !(usesVirtualIp(old) && usesVirtualIp(next));
    }

    /** Whether the containers have labels for Traefik's Docker provider, which never uses the virtual IP. */
    static boolean callsContainers(ServiceSpec spec) {
        return enableTraefik(spec.container().labels());
    }

    public static boolean isRouted(ServiceSpec spec) {
        return enableTraefik(spec.labels());
    }

    /** Traefik exposes a service without {@code traefik.enable} by default. */
    private static boolean enableTraefik(Map<String, String> labels) {
        return flag(labels, "traefik.enable")
                .orElseGet(() -> labels.keySet().stream()
                        .anyMatch(key -> key.toLowerCase(Locale.ROOT).startsWith("traefik.")));
    }

    /** The second label is that of Traefik 2. */
    private static boolean usesVirtualIp(ServiceSpec spec) {
        return spec.endpointMode() == EndpointMode.VIP
                && flag(spec.labels(), "traefik.swarm.lbswarm")
                        .or(() -> flag(spec.labels(), "traefik.docker.lbswarm"))
                        .orElse(false);
    }

    private static Optional<Boolean> flag(Map<String, String> labels, String key) {
        return labels.entrySet().stream()
                .filter(label -> label.getKey().equalsIgnoreCase(key))
                .map(label ->
                        List.of("true", "t", "1").contains(label.getValue().toLowerCase(Locale.ROOT)))
                .findFirst();
    }
}
