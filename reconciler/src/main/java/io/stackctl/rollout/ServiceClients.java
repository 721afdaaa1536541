package io.stackctl.rollout;

import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;

/** Decides whether a service has clients, who would notice that it is down. */
public final class ServiceClients {
    private static final String TRAEFIK_SWITCH = "traefik.enable";
    private static final Pattern TRAEFIK_ROUTER = Pattern.compile("traefik\\.(http|tcp|udp)\\.routers\\..+");
    private static final Pattern CADDY_SITE = Pattern.compile("caddy(_\\d+)?");

    private ServiceClients() {}

    /**
     * Whether the service publishes a port, has labels that enable a proxy's route, or listens while another service
     * depends on it.
     *
     * @param stack the services of its stack
     */
    public static boolean exist(ServiceSpec service, boolean listens, Collection<ServiceSpec> stack) {
        return !service.ports().isEmpty()
                || enableRoute(service.labels())
                || enableRoute(service.container().labels())
                || (listens && stack.stream().anyMatch(other -> dependsOn(other, service)));
    }

    private static boolean enableRoute(Map<String, String> labels) {
        String enabled = labels.get(TRAEFIK_SWITCH);
        boolean traefik = enabled == null
                ? labels.keySet().stream().anyMatch(TRAEFIK_ROUTER.asMatchPredicate())
                : !enabled.equalsIgnoreCase("false");
        return traefik || labels.keySet().stream().anyMatch(CADDY_SITE.asMatchPredicate());
    }

    private static boolean dependsOn(ServiceSpec dependent, ServiceSpec service) {
        String prefix = Namespace.of(dependent).orElse("") + "_";
        return dependent.dependencies().stream()
                .flatMap(dependencies -> dependencies.on().keySet().stream())
                .anyMatch(name -> service.name().equals(prefix + name));
    }
}
