package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The loads of all nodes. Built from the state once per tick, updated as tasks are placed, and never reused in another
 * tick.
 */
public final class NodeLoads {
    private final List<NodeLoad> nodes = new ArrayList<>();
    private final TreeMap<NodeId, NodeLoad> byId = new TreeMap<>();
    private final TreeMap<ServiceId, ServiceLoad> services = new TreeMap<>();
    private final TreeMap<String, Partition> partitions = new TreeMap<>();
    private final Demands demands;

    private NodeLoads(Demands demands, Iterable<Node> members) {
        this.demands = demands;
        var encrypted = new EncryptedNetworks();
        for (var node : members) {
            var load = new NodeLoad(node, nodes.size(), encrypted);
            nodes.add(load);
            byId.put(node.id(), load);
        }
    }

    /** Computes the current loads in one pass over all tasks. {@code now} determines which failures are recent. */
    public static NodeLoads of(ClusterState state, Instant now) {
        var loads = new NodeLoads(new Demands(state), state.nodes());
        state.tasks().byService().forEach((service, tasks) -> {
            for (var task : tasks) {
                if (task.alive()) {
                    loads.add(task);
                }
            }
            RecentFailures.count(tasks, now).forEach(failure -> loads.add(service, failure));
        });
        return loads;
    }

    /** The loads that the nodes would have if they were all up and ran no tasks. */
    static NodeLoads ofEmptyNodes(ClusterState state) {
        var up = state.nodes().values().map(NodeLoads::up).toList();
        return new NodeLoads(new Demands(state), up);
    }

    private static Node up(Node node) {
        var status = new Node.NodeStatus(Node.State.READY, "", node.status().address());
        return node.with(status, node.updatedAt()).with(Node.Availability.ACTIVE, node.updatedAt());
    }

    /** The nodes in ID order. */
    public List<NodeLoad> nodes() {
        return List.copyOf(nodes);
    }

    public Optional<NodeLoad> node(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The number of the service's wanted tasks on the node. */
    public int tasks(ServiceId service, NodeId node) {
        return node(node).map(load -> service(service).tasks(load.index())).orElse(0);
    }

    /** What tasks of the spec require from a node. */
    public Demand demand(SpecKey spec) {
        return demands.of(spec);
    }

    /** Adds a task to its node's load. Has no effect if the task has no node. */
    public void add(Task task) {
        task.node().map(byId::get).ifPresent(load -> {
            load.take(demands.of(task.spec()), task.wanted());
            if (task.wanted()) {
                service(task.service()).add(load.index(), 1);
            }
        });
    }

    /** Removes a task that {@link #of} or {@link #add} counted. Pass the task as it was when it was counted. */
    public void remove(Task task) {
        task.node().map(byId::get).ifPresent(load -> {
            load.giveBack(demands.of(task.spec()), task.wanted());
            if (task.wanted()) {
                service(task.service()).add(load.index(), -1);
            }
        });
    }

    private void add(ServiceId service, RecentFailures.Failure failure) {
        var load = byId.get(failure.node());
        if (load != null) {
            service(service).failed(failure.version(), load.index(), failure.count());
        }
    }

    private ServiceLoad service(ServiceId service) {
        return services.computeIfAbsent(service, _ -> new ServiceLoad());
    }

    /** The node as a candidate for tasks of the spec. */
    Optional<NodeCandidate> seat(NodeId node, SpecKey spec) {
        return node(node).map(load -> seat(load, service(spec.service()), spec));
    }

    private NodeCandidate seat(NodeLoad node, ServiceLoad service, SpecKey spec) {
        boolean secluded = !demand(spec).encrypted().isEmpty() && !node.node().encrypts();
        return new NodeCandidate(node, service, service.failures(spec.version(), node.index()), secluded);
    }

    /** All nodes as candidates for tasks of the spec, in ID order. */
    List<NodeCandidate> seats(SpecKey spec) {
        var service = service(spec.service());
        var seats = new ArrayList<NodeCandidate>(nodes.size());
        for (var node : nodes) {
            seats.add(seat(node, service, spec));
        }
        return seats;
    }

    /** The nodes partitioned by the given labels. */
    Partition partition(List<String> preferences) {
        return partitions.computeIfAbsent(String.join("\n", preferences), _ -> Partition.of(nodes, preferences));
    }
}
