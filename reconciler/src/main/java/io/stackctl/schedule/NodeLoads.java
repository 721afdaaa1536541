package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The loads of all nodes. Built from the state once per tick, updated as tasks are placed, and never reused in another
 * tick.
 */
public final class NodeLoads {
    private final List<NodeLoad> nodes = new ArrayList<>();
    private final Map<NodeId, NodeLoad> byId = new LinkedHashMap<>();
    private final Map<Demand, BitSet> suitable = new LinkedHashMap<>();
    private final TreeMap<ServiceId, ServiceLoad> services = new TreeMap<>();
    private final TreeMap<String, Partition> partitions = new TreeMap<>();
    private final TaskTable tasks;
    private final Instant now;
    private final Demands demands;

    private NodeLoads(Demands demands, Iterable<Node> members, TaskTable tasks, Instant now) {
        this.tasks = tasks;
        this.now = now;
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
        var loads = new NodeLoads(new Demands(state), state.nodes(), state.tasks(), now);
        for (var ofService : state.tasks().byService()) {
            for (var task : ofService) {
                if (task.alive()) {
                    loads.nodeOf(task).ifPresent(load -> load.take(loads.demand(task.spec()), task.wanted()));
                }
            }
        }
        return loads;
    }

    private Optional<NodeLoad> nodeOf(Task task) {
        return task.node().map(byId::get);
    }

    /** The loads that the nodes would have if they were all up and ran no tasks. */
    static NodeLoads ofEmptyNodes(ClusterState state) {
        var up = state.nodes().values().map(NodeLoads::up).toList();
        return new NodeLoads(new Demands(state), up, TaskTable.EMPTY, state.at());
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

    /** Counted on first use, because a tick places the tasks of few services. */
    private ServiceLoad service(ServiceId service) {
        return services.computeIfAbsent(service, _ -> count(tasks.of(service)));
    }

    private ServiceLoad count(Table<TaskId, Task> ofService) {
        var counted = new ServiceLoad();
        for (var task : ofService) {
            if (task.alive() && task.wanted()) {
                nodeOf(task).ifPresent(load -> counted.add(load.index(), 1));
            }
        }
        for (var failure : RecentFailures.count(ofService, now)) {
            node(failure.node()).ifPresent(load -> counted.failed(failure.version(), load.index(), failure.count()));
        }
        return counted;
    }

    /** The node as a candidate for tasks of the spec. */
    Optional<NodeCandidate> seat(NodeId node, SpecKey spec) {
        var service = service(spec.service());
        return node(node).map(load -> seat(load, service, service.tasks(load.index()), spec, demand(spec)));
    }

    private static NodeCandidate seat(
            NodeLoad node, ServiceLoad service, int serviceTasks, SpecKey spec, Demand demand) {
        boolean secluded = !demand.encrypted().isEmpty() && !node.node().encrypts();
        return new NodeCandidate(node, service, serviceTasks, service.failures(spec.version(), node.index()), secluded);
    }

    /** All nodes as candidates for tasks of the spec, in ID order. */
    List<NodeCandidate> seats(SpecKey spec) {
        var service = service(spec.service());
        var seats = new ArrayList<NodeCandidate>(nodes.size());
        var demand = demand(spec);
        var counts = service.tasksByNode(nodes.size());
        for (var node : nodes) {
            seats.add(seat(node, service, counts[node.index()], spec, demand));
        }
        return seats;
    }

    /** Like {@link Filters#suits}, but evaluated once per node for all specs with equal demands. {@code seats} lists all nodes. */
    Predicate<NodeCandidate> suits(Demand demand, List<NodeCandidate> seats) {
        var passing = suitable.computeIfAbsent(demand, _ -> {
            var found = new BitSet(seats.size());
            seats.stream()
                    .filter(Filters.suits(demand))
                    .forEach(seat -> found.set(seat.load().index()));
            return found;
        });
        return seat -> passing.get(seat.load().index());
    }

    /** The nodes partitioned by the given labels. */
    Partition partition(List<String> preferences) {
        return partitions.computeIfAbsent(String.join("\n", preferences), _ -> Partition.of(nodes, preferences));
    }
}
