package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.spec.Command;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DnsHost;
import io.stackctl.view.DnsZone;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the tasks that Traefik's Docker provider may route to. It ignores a container until the engine itself reports
 * it as healthy, so such a task cannot take over from its predecessor any earlier. Thread-safe.
 */
public final class TraefikProxies {
    /** The default of {@code providers.providersThrottleDuration}: Traefik may apply a change this much later. */
    static final Duration RELOAD_TIME = Duration.ofSeconds(2);

    private static final Pattern IMAGE = Pattern.compile("(.*/)?traefik([:@][^/]*)?");
    private static final Pattern ANY_PROVIDER = Pattern.compile("(--|traefik_)providers[._]");
    private static final Pattern DOCKER_PROVIDER = Pattern.compile("(--|traefik_)providers[._]docker(?!=false)");
    private static final Pattern NEEDS_LABELS =
            Pattern.compile("providers[._]docker[._](exposedbydefault=false|swarmmode(?!=false))");

    /** The node's Traefik tasks that may route to containers without labels, as Traefik does by default. */
    private volatile List<TaskAssignment> exposingAll = List.of();

    private volatile Collection<TaskAssignment> tasks = List.of();

    private volatile Map<NetworkId, DnsZone> zones = Map.of();

    public void update(DesiredNodeState nodeState) {
        tasks = nodeState.tasks().values();
        zones = nodeState.zones();
        exposingAll = nodeState.tasks().values().stream()
                .filter(TraefikProxies::mayExposeAll)
                .toList();
    }

    /** Labels show it for any Traefik, also one that is not a task. The container's labels include those of its image. */
    boolean routeByEngineHealth(TaskAssignment task, ContainerState container) {
        return enableTraefik(container.labels())
                .orElseGet(() -> enableTraefik(task.spec().labels()).isEmpty()
                        && exposingAll.stream().anyMatch(proxy -> reaches(proxy, task)));
    }

    /** Whether Traefik may route to the container, and this node has another task that can take its requests. */
    boolean canRouteAround(TaskAssignment task, ContainerState container) {
        return routeByEngineHealth(task, container)
                && tasks.stream()
                        .anyMatch(other -> other.desired() == Desired.RUNNING
                                && other.key().service().equals(task.key().service()));
    }

    /** Whether the task has left the load balancers for good. Its assignment says so only after its drain. */
    boolean hasLeftRotation(TaskAssignment task) {
        Map<NetworkId, DnsZone> known = zones;
        return task.addresses().stream()
                .flatMap(own ->
                        Optional.ofNullable(known.get(own.network()))
                                .flatMap(zone -> zone.hosts().get(own.address()))
                                .stream())
                .anyMatch(host -> host.state() == DnsHost.State.STOPPING);
    }

    /** Empty if there is no label for Traefik. */
    private static Optional<Boolean> enableTraefik(Map<String, String> labels) {
        List<String> own = labels.entrySet().stream()
                .map(label -> (label.getKey() + "=" + label.getValue()).toLowerCase(Locale.ROOT))
                .filter(label -> label.startsWith("traefik."))
                .toList();
        return own.isEmpty() ? Optional.empty() : Optional.of(!own.contains("traefik.enable=false"));
    }

    /** A proxy without an address uses the host's network, from which it reaches every container. */
    private static boolean reaches(TaskAssignment proxy, TaskAssignment task) {
        return !proxy.key().service().equals(task.key().service())
                && (proxy.addresses().isEmpty()
                        || proxy.addresses().stream()
                                .anyMatch(own -> task.addresses().stream()
                                        .anyMatch(other -> other.network().equals(own.network()))));
    }

    /** If neither its command nor its environment names a provider, Traefik reads a file, whose settings are unknown. */
    private static boolean mayExposeAll(TaskAssignment task) {
        String image = task.spec().container().image();
        if (!image.contains("traefik") || !IMAGE.matcher(image).matches()) {
            return false;
        }
        Command command = task.spec().container().command();
        List<String> settings = Stream.of(command.entrypoint(), command.arguments(), command.environment())
                .flatMap(List::stream)
                .map(text -> text.toLowerCase(Locale.ROOT))
                .toList();
        return !hasMatch(settings, ANY_PROVIDER)
                || (hasMatch(settings, DOCKER_PROVIDER) && !hasMatch(settings, NEEDS_LABELS));
    }

    private static boolean hasMatch(List<String> settings, Pattern pattern) {
        return settings.stream().anyMatch(pattern.asPredicate());
    }
}
