package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.Evictions;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A service as a manager reports it.
 *
 * @param spec the current spec
 * @param tasks all retained tasks, unordered
 * @param stackName the owning stack; empty for a standalone service
 * @param previousSpec the previous spec, if the manager still has it, and the full service was requested or a rollout may wait for
 *     a new target port
 * @param virtualIps its virtual IPs by network ID, such as {@code 10.0.1.5/24}
 * @param quarantine present if the leader skips the service's stack, or the standalone service itself, because it
 *     triggered a bug
 * @param stalledRestores the volumes for which its tasks wait, and whose restore has failed or has no node
 */
public record ServiceState(
        Service service,
        ServiceSpec spec,
        List<Task> tasks,
        Optional<String> stackName,
        Optional<ServiceSpec> previousSpec,
        SortedMap<String, String> virtualIps,
        Optional<Quarantine> quarantine,
        List<String> stalledRestores) {
    public ServiceState {
        stalledRestores = List.copyOf(stalledRestores);
        tasks = List.copyOf(tasks);
        virtualIps = Immutable.sorted((Map<String, String>) virtualIps);
    }

    /** Returns the distinct quarantines that apply to these services. */
    public static List<Quarantine> quarantines(List<ServiceState> services) {
        return services.stream()
                .flatMap(service -> service.quarantine().stream())
                .distinct()
                .toList();
    }

    public ServiceVerdict verdict(List<Node> nodes, Instant now) {
        return ServiceVerdict.of(service, spec, tasks, nodes, now);
    }

    /** The task that blocks the service because it had to leave its node, if nothing worse is wrong. */
    public Optional<Task> evictedTask(List<Node> nodes, Instant now) {
        return verdict(nodes, now) instanceof ServiceVerdict.Blocked(var task)
                        && Evictions.wasEvicted(service, spec, task)
                ? Optional.of(task)
                : Optional.empty();
    }

    public String name() {
        return service.name();
    }

    /** Returns the name within the stack, such as {@code web} for {@code demo_web}. */
    public String shortName() {
        return stackName
                .map(stack -> stack + "_")
                .filter(name()::startsWith)
                .map(prefix -> name().substring(prefix.length()))
                .orElse(name());
    }

    /** Returns the full names of the services in its {@code depends_on}. */
    public List<String> dependencyNames() {
        if (stackName.isEmpty() || spec.dependencies().isEmpty()) {
            return List.of();
        }
        return spec.dependencies().get().on().keySet().stream()
                .map(name -> stackName.get() + "_" + name)
                .toList();
    }
}
