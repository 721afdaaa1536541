package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.TaskTable;
import io.stackctl.spec.Mode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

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
    private final BitSet impaired = new BitSet();
    private final TreeSet<TaskKey> departing = new TreeSet<>();
    private final TaskTable tasks;
    private final Instant now;
    private final ClusterState state;
    private final Demands demands;

    private NodeLoads(ClusterState state, Iterable<Node> members, TaskTable tasks, Instant now) {
        this.tasks = tasks;
        this.now = now;
        this.state = state;
        this.demands = new Demands(state);
        var encrypted = new EncryptedNetworks();
        for (var node : members) {
            var load = new NodeLoad(node, nodes.size(), encrypted);
            nodes.add(load);
            byId.put(node.id(), load);
        }
        findImpaired();
    }

    /**
     * Marks the nodes that the scheduler avoids because they report a condition. Clock skew is ignored if at least half
     * of the nodes report it: they compare their clocks with the leader's, so the leader's clock is then the wrong one,
     * and avoiding them would put every new task on the leader.
     */
    private void findImpaired() {
        long skewed = nodes.stream()
                .filter(load -> load.node().has(NodeCondition.Kind.CLOCK))
                .count();
        boolean avoidSkewedNodes = 2 * skewed < nodes.size();
        for (var load : nodes) {
            for (var condition : load.node().conditions()) {
                if (avoidSkewedNodes || condition.kind() != NodeCondition.Kind.CLOCK) {
                    impaired.set(load.index());
                }
            }
        }
    }

    /** Whether the scheduler avoids any node for its conditions. */
    boolean anyImpaired() {
        return !impaired.isEmpty();
    }

    /** Computes the current loads. {@code now} determines which failures are recent. */
    public static NodeLoads of(ClusterState state, Instant now) {
        var loads = new NodeLoads(state, state.nodes(), state.tasks(), now);
        for (var service : loads.demands.servicesThatOccupyNodes()) {
            for (var task : state.tasks().of(service)) {
                if (task.alive()) {
                    loads.nodeOf(task).ifPresent(load -> load.reserve(loads.demand(task.spec()), task.shouldRun()));
                }
            }
        }
        loads.nodes.forEach(load ->
                load.setTasks(state.tasks().wantedByNode().get(load.node().id()).orElse(0)));
        return loads;
    }

    private Optional<NodeLoad> nodeOf(Task task) {
        return task.node().map(byId::get);
    }

    /** The loads that the nodes would have if they were all up and ran no tasks. */
    static NodeLoads ofEmptyNodes(ClusterState state) {
        var readyNodes = state.nodes().values().map(NodeLoads::asReady).toList();
        return new NodeLoads(state, readyNodes, TaskTable.EMPTY, state.at());
    }

    private static Node asReady(Node node) {
        var status = new Node.NodeStatus(Node.State.READY, "", node.status().address());
        return node.with(status, node.updatedAt())
                .with(Node.Availability.ACTIVE, node.updatedAt())
                .withConditions(List.of(), node.updatedAt());
    }

    /** The nodes in ID order. */
    public List<NodeLoad> nodes() {
        return List.copyOf(nodes);
    }

    public Optional<NodeLoad> node(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The number of the service's tasks on the node that were not told to stop. */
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
            load.reserve(demands.of(task.spec()), task.shouldRun());
            if (task.shouldRun()) {
                service(task.service()).add(load.index(), 1);
            }
        });
        if (departing.contains(task.key())) {
            countDeparting(task, 1);
        }
    }

    /** Removes a task that {@link #of} or {@link #add} counted. Pass the task as it was when it was counted. */
    public void remove(Task task) {
        task.node().map(byId::get).ifPresent(load -> {
            load.release(demands.of(task.spec()), task.shouldRun());
            if (task.shouldRun()) {
                service(task.service()).add(load.index(), -1);
            }
        });
        if (departing.contains(task.key())) {
            countDeparting(task, -1);
        }
    }

    /**
     * Makes each slot of a replicated service count once toward its spread, on the node where it will end up. Tasks that
     * have a placed successor, are terminating, fill a surplus slot or violate the constraints keep only their room.
     */
    public void discountDeparting(Service service, List<SlotTasks> tasksBySlot) {
        var spec = state.spec(service);
        if (!(spec.mode() instanceof Mode.Replicated)) {
            return;
        }
        var slots = Slots.of(service, spec, tasksBySlot, state.nodes());
        slots.surplus().forEach(slotTasks -> slotTasks.tasks().forEach(this::discount));
        var allowed = Constraints.all(spec.placement().constraints());
        for (var slotTasks : slots.kept()) {
            boolean counted = false;
            for (var task : slotTasks.tasks().reversed()) {
                boolean stays = !counted
                        && task.alive()
                        && task.occupiesSlot()
                        && nodeOf(task)
                                .filter(load -> allowed.test(load.node()))
                                .isPresent();
                counted |= stays;
                if (!stays) {
                    discount(task);
                }
            }
        }
    }

    /** Stops counting the task toward the spread. It keeps its resources, its ports and its share of a replica limit. */
    public void discount(Task task) {
        if (task.alive() && task.shouldRun() && departing.add(task.key())) {
            countDeparting(task, 1);
        }
    }

    /** Runs the placement of a task that replaces {@code replaced}, which meanwhile do not count toward the spread. */
    public <T> T replacing(List<Task> replaced, Supplier<T> placement) {
        var counted = replaced.stream()
                .filter(task -> !departing.contains(task.key()))
                .toList();
        counted.forEach(this::discount);
        counted.forEach(task -> markReplaced(task, true));
        T result = placement.get();
        for (var task : counted) {
            markReplaced(task, false);
            if (departing.remove(task.key())) {
                countDeparting(task, -1);
            }
        }
        return result;
    }

    /** A task that is moved for balance is meant to leave, so its branch is not preferred. */
    private void markReplaced(Task task, boolean replaced) {
        boolean superseded = state.services()
                .get(task.service())
                .filter(service -> !service.version().equals(task.version()))
                .isPresent();
        nodeOf(task).ifPresent(load -> service(task.service()).setReplacesOn(load.index(), replaced && superseded));
    }

    private void countDeparting(Task task, int sign) {
        nodeOf(task).ifPresent(load -> {
            service(task.service()).addDeparting(load.index(), sign);
            load.setTasks(load.tasks() - sign);
        });
    }

    /**
     * The service's task and failure counts per node. Computed on first use, because a tick places the tasks of only a
     * few services.
     */
    private ServiceLoad service(ServiceId service) {
        return services.computeIfAbsent(service, _ -> count(service));
    }

    private ServiceLoad count(ServiceId service) {
        Table<TaskId, Task> serviceTasks = tasks.of(service);
        var counted = new ServiceLoad();
        for (var task : serviceTasks) {
            if (task.alive() && task.shouldRun()) {
                nodeOf(task).ifPresent(load -> counted.add(load.index(), 1));
            }
        }
        for (var failure : RecentFailures.count(serviceTasks, now)) {
            node(failure.node())
                    .ifPresent(load -> counted.addFailures(failure.version(), load.index(), failure.count()));
            state.services()
                    .get(service)
                    .filter(live -> rollbackWouldRepeat(live, failure))
                    .ifPresent(live -> node(failure.node())
                            .ifPresent(load -> counted.addFailures(
                                    live.version(), load.index(), NodeCandidate.FAILURE_THRESHOLD)));
        }
        return counted;
    }

    /** If a failed update only moved tasks, the restored spec would fail on that node too. */
    private boolean rollbackWouldRepeat(Service service, RecentFailures.Failure failure) {
        return service.progress().isRollingBack()
                && !failure.version().equals(service.version())
                && state.specs()
                        .get(new SpecKey(service.id(), failure.version()))
                        .filter(state.spec(service)::keepsTasksOf)
                        .isPresent();
    }

    /** The node as a candidate for tasks of the spec. */
    Optional<NodeCandidate> candidate(NodeId node, SpecKey spec) {
        return node(node).map(candidatesFor(spec)::of);
    }

    /** All nodes as candidates for tasks of the spec, in ID order. */
    List<NodeCandidate> candidates(SpecKey spec) {
        return nodes.stream().map(candidatesFor(spec)::of).toList();
    }

    ServiceCandidates candidatesFor(SpecKey spec) {
        return new ServiceCandidates(service(spec.service()), spec.version(), demand(spec), impaired);
    }

    /** Like {@link Filters#staticFilters}, but evaluated once per node for all specs with equal demands. */
    Predicate<NodeLoad> suitableNodes(SpecKey spec, Demand demand) {
        var passing = suitable.computeIfAbsent(demand, _ -> {
            var found = new BitSet(nodes.size());
            candidates(spec).stream()
                    .filter(Filters.staticFilters(demand))
                    .forEach(candidate -> found.set(candidate.load().index()));
            return found;
        });
        return node -> passing.get(node.index());
    }

    /** The nodes partitioned by the given labels. */
    Partition partition(List<String> preferences) {
        return partitions.computeIfAbsent(String.join("\n", preferences), _ -> Partition.of(nodes, preferences));
    }
}
