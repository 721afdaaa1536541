package io.stackctl.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Upper bounds for the counts in a spec. They are checked when a request arrives, not when a spec is constructed, so
 * stored state that exceeds them still loads. A count above its limit is accepted as long as the request does not raise
 * it.
 */
public final class SpecLimits {
    public static final int REPLICAS = 50_000;

    public static final int PORTS = 5_000;

    /** Every node holds sockets for each port in ingress mode, and its daemon exits when it runs out of file descriptors. */
    public static final int CLUSTER_INGRESS_PORTS = 8_000;

    /** The maximum total number of replicas across all services. */
    public static final int CLUSTER_REPLICAS = 150_000;

    public static final int CLUSTER_SERVICES = 20_000;

    private static final int LARGE = 10_000;
    private static final int MEDIUM = 1_000;
    private static final int SMALL = 100;

    /**
     * One exceeded limit.
     *
     * @param key the path of the compose attribute, such as {@code deploy.replicas}
     */
    public record Violation(String key, String message) {}

    private record Limit<T>(String key, String noun, int maximum, ToIntFunction<T> count) {}

    private static final List<Limit<ServiceSpec>> SERVICE = List.of(
            new Limit<>("deploy.replicas", "replicas", REPLICAS, SpecLimits::replicas),
            new Limit<>("ports", "published ports", PORTS, spec -> spec.ports().size()),
            new Limit<>(
                    "environment",
                    "environment variables",
                    LARGE,
                    spec -> spec.container().command().environment().size()),
            new Limit<>("command", "command arguments", LARGE, SpecLimits::arguments),
            new Limit<>(
                    "labels",
                    "container labels",
                    LARGE,
                    spec -> spec.container().labels().size()),
            new Limit<>(
                    "deploy.labels",
                    "service labels",
                    LARGE,
                    spec -> spec.labels().size()),
            new Limit<>(
                    "extra_hosts",
                    "extra hosts",
                    LARGE,
                    spec -> spec.container().dns().hosts().size()),
            new Limit<>(
                    "volumes",
                    "mounts",
                    MEDIUM,
                    spec -> spec.container().mounts().size()),
            new Limit<>(
                    "secrets",
                    "secrets",
                    MEDIUM,
                    spec -> spec.container().secrets().size()),
            new Limit<>(
                    "configs",
                    "configs",
                    MEDIUM,
                    spec -> spec.container().configs().size()),
            new Limit<>("networks", "networks", MEDIUM, spec -> spec.networks().size()),
            new Limit<>(
                    "networks",
                    "network aliases",
                    LARGE,
                    spec -> spec.networks().stream()
                            .mapToInt(network -> network.aliases().size())
                            .sum()),
            new Limit<>("", "lifecycle hooks", SMALL, spec ->
                    (int) spec.container().command().hooks().all().count()),
            new Limit<>(
                    "depends_on",
                    "dependencies",
                    MEDIUM,
                    spec -> spec.dependencies().map(all -> all.on().size()).orElse(0)),
            new Limit<>(
                    "deploy.placement.constraints",
                    "placement constraints",
                    MEDIUM,
                    spec -> spec.placement().constraints().size()),
            new Limit<>(
                    "deploy.placement.preferences",
                    "placement preferences",
                    SMALL,
                    spec -> spec.placement().preferences().size()),
            new Limit<>("", "capabilities, sysctls, ulimits, devices and other options", LARGE, SpecLimits::options));

    private static final List<Limit<StackSpec>> STACK = List.of(
            new Limit<>("services", "services", LARGE, stack -> stack.services().size()),
            new Limit<>(
                    "networks",
                    "networks",
                    LARGE,
                    stack -> stack.networks().size() + stack.externalNetworks().size()),
            new Limit<>(
                    "secrets",
                    "secrets",
                    LARGE,
                    stack -> stack.secrets().size() + stack.externalSecrets().size()),
            new Limit<>(
                    "configs",
                    "configs",
                    LARGE,
                    stack -> stack.configs().size() + stack.externalConfigs().size()));

    private SpecLimits() {}

    /** {@code current}: the spec that {@code requested} replaces, if any. */
    public static List<Violation> check(ServiceSpec requested, Optional<ServiceSpec> current) {
        return check(SERVICE, "service " + requested.name(), requested, current);
    }

    /** Checks the number of objects in a stack, not the services themselves. */
    public static List<Violation> check(StackSpec requested) {
        return check(STACK, "stack " + requested.name(), requested, Optional.empty());
    }

    private static <T> List<Violation> check(List<Limit<T>> limits, String subject, T requested, Optional<T> current) {
        var violations = new ArrayList<Violation>();
        for (var limit : limits) {
            int count = limit.count().applyAsInt(requested);
            if (count > limit.maximum()
                    && count > current.map(limit.count()::applyAsInt).orElse(0)) {
                violations.add(new Violation(
                        limit.key(), subject + " has too many " + limit.noun() + ": the limit is " + limit.maximum()));
            }
        }
        return violations;
    }

    /** A global service counts as zero: the number of nodes bounds its tasks. */
    public static int replicas(ServiceSpec spec) {
        return switch (spec.mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> 0;
        };
    }

    private static int arguments(ServiceSpec spec) {
        var container = spec.container();
        return container.command().entrypoint().size()
                + container.command().arguments().size()
                + spec.preDeploy().size()
                + container
                        .command()
                        .hooks()
                        .all()
                        .mapToInt(hook ->
                                hook.command().size() + hook.environment().size())
                        .sum()
                + container.healthcheck().map(check -> check.test().size()).orElse(0);
    }

    private static int options(ServiceSpec spec) {
        var container = spec.container();
        var privileges = container.privileges();
        var dns = container.dns();
        return privileges.capabilitiesAdded().size()
                + privileges.capabilitiesDropped().size()
                + privileges.sysctls().size()
                + privileges.ulimits().size()
                + privileges.securityOptions().size()
                + container.access().devices().size()
                + container.access().deviceRules().size()
                + container.access().deviceRequests().stream()
                        .mapToInt(request -> 1
                                + request.ids().size()
                                + request.capabilities().size()
                                + request.options().size())
                        .sum()
                + container.command().groups().size()
                + dns.servers().size()
                + dns.search().size()
                + dns.options().size()
                + container.logDriver().map(driver -> driver.options().size()).orElse(0)
                + spec.resources().reservation().generic().size()
                + spec.placement().platforms().size();
    }
}
