package io.stackctl.cli.usage;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ContainerClient;
import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.TaskId;
import io.stackctl.report.ServiceState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Collects task usage samples from nodes, with one thread per node. */
public final class UsageSamples implements AutoCloseable {
    private final ClusterClient client;
    private final ConcurrentMap<NodeId, NodeStream> nodes = new ConcurrentHashMap<>();
    private final ConcurrentMap<TaskId, Usage> tasks = new ConcurrentHashMap<>();

    /**
     * The usage of one task.
     *
     * @param cpus the average number of CPUs used since the previous sample
     * @param memory the memory usage in bytes
     */
    public record Usage(double cpus, long memory, long memoryLimit) {}

    private static final class NodeStream {
        private Optional<RemoteCommand> remote = Optional.empty();
        private Optional<ContainerClient.Usage> previous = Optional.empty();
        private Optional<String> problem = Optional.empty();
        private boolean hasTwoSamples;
        private boolean closed;
    }

    public UsageSamples(ClusterClient client) {
        this.client = client;
    }

    /** Returns the nodes on which the services' containers may be running. */
    public static Set<NodeId> nodesOf(List<ServiceState> services) {
        var nodes = new TreeSet<NodeId>();
        services.stream()
                .flatMap(service -> service.tasks().stream())
                .filter(task -> task.phase().started())
                .forEach(task -> task.node().ifPresent(nodes::add));
        return nodes;
    }

    /** Starts collecting samples from each of these nodes that has no stream yet. */
    public void subscribe(Set<NodeId> nodeIds) {
        for (var id : nodeIds) {
            if (!nodes.containsKey(id)) {
                var node = new NodeStream();
                nodes.put(id, node);
                Thread.ofVirtual().name("usage-" + id).start(() -> listen(id, node));
            }
        }
    }

    /** Forgets the nodes that failed, so that the next {@link #subscribe} asks them again. */
    public void retryFailed() {
        failures().keySet().forEach(nodes::remove);
    }

    public Optional<Usage> usageOf(TaskId task) {
        return Optional.ofNullable(tasks.get(task));
    }

    /** Returns whether every node has either failed or sent the two samples that are needed to compute CPU usage. */
    boolean hasInitialSamples() {
        return nodes.values().stream().allMatch(node -> {
            synchronized (node) {
                return node.hasTwoSamples || node.problem.isPresent();
            }
        });
    }

    /** Reports the nodes that have not sent two samples as failed, so that their tasks are not omitted silently. */
    void failIncompleteNodes() {
        for (var node : nodes.values()) {
            synchronized (node) {
                if (!node.hasTwoSamples && node.problem.isEmpty()) {
                    node.problem = Optional.of("the node did not report its usage in time, so its tasks are not shown");
                }
            }
        }
    }

    /** Returns the nodes that send no samples, with the reason. */
    public Map<NodeId, String> failures() {
        var failures = new TreeMap<NodeId, String>();
        nodes.forEach((id, node) -> {
            synchronized (node) {
                node.problem.ifPresent(reason -> failures.put(id, reason));
            }
        });
        return failures;
    }

    private void listen(NodeId id, NodeStream node) {
        try (var remote = client.containers().watchUsage(id.value())) {
            synchronized (node) {
                if (node.closed) {
                    return;
                }
                node.remote = Optional.of(remote);
            }
            while (remote.next() instanceof Output.Text text) {
                var reported = ContainerClient.usage(text);
                synchronized (node) {
                    node.previous.ifPresent(previous -> updateUsage(previous, reported));
                    node.hasTwoSamples |= node.previous.isPresent();
                    node.previous = Optional.of(reported);
                }
            }
            fail(node, "the node stopped reporting its usage");
        } catch (ClusterException failure) {
            fail(node, String.valueOf(failure.getMessage()));
        } catch (InterruptedException _) {
            // The command is exiting.
        }
    }

    /** Drops the node's last values, which would otherwise be shown as current. */
    private void fail(NodeStream node, String reason) {
        synchronized (node) {
            node.problem = Optional.of(reason);
            node.previous.ifPresent(last -> last.tasks().keySet().forEach(tasks::remove));
        }
    }

    private void updateUsage(ContainerClient.Usage previous, ContainerClient.Usage current) {
        previous.tasks().keySet().stream()
                .filter(task -> !current.tasks().containsKey(task))
                .forEach(tasks::remove);
        double elapsedNanos = current.timestampNanos() - previous.timestampNanos();
        current.tasks().forEach((task, usage) -> {
            var earlier = Optional.ofNullable(previous.tasks().get(task));
            if (earlier.isPresent() && elapsedNanos > 0) {
                double cpuNanos = Math.max(0, usage.cpuNanos() - earlier.get().cpuNanos());
                tasks.put(task, new Usage(cpuNanos / elapsedNanos, usage.memory(), usage.memoryLimit()));
            }
        });
    }

    @Override
    public void close() {
        for (var node : nodes.values()) {
            synchronized (node) {
                node.closed = true;
                node.remote.ifPresent(RemoteCommand::cancel);
            }
        }
    }
}
