package io.stackctl.cli.usage;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ContainerClient;
import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.TaskId;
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
    private final ConcurrentMap<NodeId, Node> nodes = new ConcurrentHashMap<>();
    private final ConcurrentMap<TaskId, Usage> tasks = new ConcurrentHashMap<>();

    /**
     * The usage of one task.
     *
     * @param processor the average number of CPUs used since the previous sample
     * @param memory the memory usage in bytes
     */
    public record Usage(double processor, long memory, long limit) {}

    private static final class Node {
        private Optional<RemoteCommand> remote = Optional.empty();
        private Optional<ContainerClient.Usage> before = Optional.empty();
        private Optional<String> problem = Optional.empty();
        private boolean compared;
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

    /** Starts collecting from the nodes that are not being followed yet. */
    public void follow(Set<NodeId> wanted) {
        for (var id : wanted) {
            if (!nodes.containsKey(id)) {
                var node = new Node();
                nodes.put(id, node);
                Thread.ofVirtual().name("usage-" + id).start(() -> listen(id, node));
            }
        }
    }

    /** Forgets the nodes that failed, so that the next {@link #follow} asks them again. */
    public void retrySilent() {
        silent().keySet().forEach(nodes::remove);
    }

    public Optional<Usage> of(TaskId task) {
        return Optional.ofNullable(tasks.get(task));
    }

    /** Returns whether every node has either sent two samples or failed. */
    boolean complete() {
        return nodes.values().stream().allMatch(node -> {
            synchronized (node) {
                return node.compared || node.problem.isPresent();
            }
        });
    }

    /** Returns the nodes that send no samples, with the reason. */
    public Map<NodeId, String> silent() {
        var silent = new TreeMap<NodeId, String>();
        nodes.forEach((id, node) -> {
            synchronized (node) {
                node.problem.ifPresent(why -> silent.put(id, why));
            }
        });
        return silent;
    }

    private void listen(NodeId id, Node node) {
        try (var remote = client.containers().watch(id.value())) {
            synchronized (node) {
                if (node.closed) {
                    return;
                }
                node.remote = Optional.of(remote);
            }
            while (remote.next() instanceof Output.Text text) {
                var reported = ContainerClient.usage(text);
                synchronized (node) {
                    node.before.ifPresent(before -> compare(before, reported));
                    node.compared |= node.before.isPresent();
                    node.before = Optional.of(reported);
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
    private void fail(Node node, String why) {
        synchronized (node) {
            node.problem = Optional.of(why);
            node.before.ifPresent(last -> last.tasks().keySet().forEach(tasks::remove));
        }
    }

    private void compare(ContainerClient.Usage before, ContainerClient.Usage now) {
        before.tasks().keySet().stream()
                .filter(task -> !now.tasks().containsKey(task))
                .forEach(tasks::remove);
        double time = now.nanos() - before.nanos();
        now.tasks().forEach((task, usage) -> {
            var earlier = Optional.ofNullable(before.tasks().get(task));
            if (earlier.isPresent() && time > 0) {
                double worked = Math.max(0, usage.processor() - earlier.get().processor());
                tasks.put(task, new Usage(worked / time, usage.memory(), usage.limit()));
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
