package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.inspect.ServiceCounts;
import io.stackctl.standby.StandbyStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Cluster-wide metrics. Labels name only existing objects, so a removed object leaves no series behind. */
final class ClusterMetrics {
    private final ClusterState state;

    private ClusterMetrics(ClusterState state) {
        this.state = state;
    }

    static void add(ClusterState state, MetricsBuilder metrics) {
        new ClusterMetrics(state).add(metrics);
        var now = Instant.now();
        BackupMetrics.add(state, now, metrics);
        StandbyMetrics.add(StandbyStatus.all(state, now).values(), now, metrics);
    }

    private void add(MetricsBuilder metrics) {
        metrics.gauges("nodes", "Number of nodes, by role, state and availability.", nodes())
                .gauges("node_condition", "1 for each condition of a node, by node and kind.", conditions())
                .gauges(
                        "stacks",
                        "Stacks.",
                        Map.of(Labels.EMPTY, state.stacks().values().count()))
                .gauges("tasks", "Number of desired tasks, by current state.", tasks());
        var desired = new HashMap<Labels, Long>();
        var running = new HashMap<Labels, Long>();
        var serving = new HashMap<Labels, Long>();
        var rollouts = new HashMap<Labels, Long>();
        var down = state.nodes()
                .values()
                .filter(node -> node.status().state() == Node.State.DOWN)
                .map(Node::id)
                .toList();
        state.services().values().filter(this::isCounted).forEach(service -> {
            var tasks = state.tasks().of(service.id()).values().toList();
            var counts = ServiceCounts.of(service, state.spec(service).mode(), tasks, down);
            var labels = labels(service);
            desired.put(labels, counts.wanted());
            running.put(labels, counts.running());
            serving.put(
                    labels,
                    tasks.stream()
                            .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                            .count());
            rollout(service.progress()).ifPresent(rolloutState -> rollouts.put(labels.add("state", rolloutState), 1L));
        });
        metrics.gauges("service_tasks_wanted", "Desired number of tasks of a service.", desired)
                .gauges(
                        "service_tasks_running",
                        "Number of a service's tasks that are running on nodes that are up.",
                        running)
                .gauges(
                        "service_tasks_serving",
                        "Number of a service's tasks that receive traffic through DNS, virtual IPs and published ports.",
                        serving)
                .gauges(
                        "service_rollout",
                        "1 for each service whose tasks are being replaced, or whose last rollout failed.",
                        rollouts);
    }

    private Map<Labels, Long> nodes() {
        var nodes = new HashMap<Labels, Long>();
        state.nodes()
                .values()
                .forEach(node -> nodes.merge(
                        Labels.of(
                                "role", lowerCase(node.role()),
                                "state", lowerCase(node.status().state()),
                                "availability", lowerCase(node.availability())),
                        1L,
                        Long::sum));
        return nodes;
    }

    private Map<Labels, Long> conditions() {
        var conditions = new HashMap<Labels, Long>();
        for (var node : state.nodes()) {
            node.conditions()
                    .forEach(condition -> conditions.put(
                            Labels.of(
                                    "node",
                                    node.description().hostname(),
                                    "node_id",
                                    node.id().value(),
                                    "kind",
                                    condition.kind().label()),
                            1L));
        }
        return conditions;
    }

    private Map<Labels, Long> tasks() {
        var tasks = new HashMap<Labels, Long>();
        state.tasks()
                .values()
                .filter(Task::occupiesSlot)
                .forEach(task -> tasks.merge(Labels.of("state", lowerCase(task.phase())), 1L, Long::sum));
        return tasks;
    }

    private Labels labels(Service service) {
        var stack = service.stack().flatMap(state.stacks()::get).map(Stack::name);
        return Labels.of("service", service.name(), "stack", stack.orElse(""));
    }

    private static Optional<String> rollout(Progress progress) {
        return switch (progress) {
            case Progress.Settled() -> Optional.empty();
            case Progress.Rolling rolling ->
                Optional.of(rolling.direction() == Progress.Direction.FORWARD ? "updating" : "rolling_back");
            case Progress.Paused _ -> Optional.of("paused");
            case Progress.RolledBack rollback -> rollback.failed() ? Optional.of("rolled_back") : Optional.empty();
        };
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** A quarantined service may have lost its spec. */
    private boolean isCounted(Service service) {
        return !service.removing() && state.specs().contains(service.spec());
    }
}
