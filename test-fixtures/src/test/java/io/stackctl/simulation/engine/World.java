package io.stackctl.simulation.engine;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.store.LogFormat;
import io.stackctl.report.StackStatus;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.Invariants;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.ViewGuard;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** One simulated cluster and its environment. The same seed always produces the same history. */
public final class World {
    private record Event(Instant at, int order, Runnable action) {}

    /** Delays are rounded up to this, so that events sometimes coincide. */
    private static final int GRAIN_MS = 100;

    private static final Ipv4Address FIRST_TRANSIT =
            Ipv4Address.parse("100.64.0.0").orElseThrow();

    public final SplittableRandom random;
    public final Coverage coverage;
    public final Leader leader;
    public final SortedMap<NodeId, Agent> agents = new TreeMap<>();
    /** The agents of removed nodes. They no longer reach a manager, but their tasks run until their leases expire. */
    public final List<Agent> gone = new ArrayList<>();

    /** How the containers of a slot behave whatever their image, in the terms of {@link Images}. */
    public final Map<Slot, String> slotBehaviors = new TreeMap<>();

    /** The same for the containers that start on a node from now on. Those that already run are not affected. */
    public final Map<NodeId, String> nodeBehaviors = new TreeMap<>();

    /** The highest tag of an image that has completed as a migration, by stack. */
    final Map<String, Integer> schemas = new TreeMap<>();

    public final List<Invariant> invariants;
    public FaultRates weather = FaultRates.FINE;
    public Instant now = Instant.EPOCH;
    /** Starts at the newest format, so overlay networks span nodes. */
    public ClusterState state =
            ClusterState.EMPTY.with(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(LogFormat.HIGHEST)));

    /** The changes of each transaction so far. */
    public final List<List<Change>> history = new ArrayList<>();
    /** Whether the simulation is free of faults, so that the strict invariants apply. */
    public boolean calm;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparing(Event::at).thenComparingInt(Event::order));
    private final List<Task> tasks = new ArrayList<>();
    private ClusterState listed = ClusterState.EMPTY;
    private int scheduled;
    /** Present once ports are observed. */
    Optional<DesiredNodeStates> nodeStates = Optional.empty();

    private final Optional<PlantedBug> bug;

    public World(long seed, Coverage coverage, Optional<PlantedBug> bug) {
        random = new SplittableRandom(seed);
        this.coverage = coverage;
        this.bug = bug;
        long kind = Math.floorMod(seed / 4, 6L);
        // A tiny limit makes the reconciler work in rounds, as it does with a large backlog.
        leader = new Leader(this, bug, kind == 0, kind == 1 ? 3 : Limits.TASKS_PER_TICK);
        invariants = Invariants.of(seed);
    }

    /**
     * Uses only the given invariants. With {@code traced}, they see the effect of each reconciler stage, which is
     * slower.
     */
    public World(long seed, Coverage coverage, List<Invariant> invariants, boolean traced) {
        this(seed, coverage, invariants, traced, Optional.empty());
    }

    public World(long seed, Coverage coverage, List<Invariant> invariants, boolean traced, Optional<PlantedBug> bug) {
        random = new SplittableRandom(seed);
        this.coverage = coverage;
        this.bug = bug;
        this.invariants = invariants;
        leader = new Leader(this, bug, traced, Limits.TASKS_PER_TICK);
        leader.traced = traced;
    }

    /**
     * From now on, programs listen on {@linkplain Images#ports ports}, agents check and report them, and a
     * {@link Client} can send requests. This is optional, because computing the desired node states is slow.
     */
    public void observePorts() {
        nodeStates = Optional.of(DesiredNodeStates.of(state));
    }

    /** Lets the leader process pending requests, then advances the time. */
    public void settle(Duration time) {
        at(now, () -> {});
        runUntil(now.plus(time));
    }

    /** Returns the status as the CLI sees it, including any planted bug. */
    public StackStatus seen(StackStatus reported) {
        return bug.map(planted -> planted.seen(reported)).orElse(reported);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    public Duration between(int fromMs, int toMs) {
        return Duration.ofMillis(fromMs + random.nextInt(Math.max(1, toMs - fromMs)));
    }

    public void after(Duration delay, Runnable action) {
        long millis = (delay.toMillis() + GRAIN_MS - 1) / GRAIN_MS * GRAIN_MS;
        at(now.plusMillis(Math.max(GRAIN_MS, millis)), action);
    }

    public void at(Instant when, Runnable action) {
        events.add(new Event(when, scheduled++, action));
    }

    /** Processes events until the given time. */
    public void runUntil(Instant end) {
        while (!events.isEmpty() && !events.element().at().isAfter(end)) {
            var next = events.remove();
            now = next.at().isAfter(now) ? next.at() : now;
            next.action().run();
            while (!events.isEmpty() && !events.element().at().isAfter(now)) {
                events.remove().action().run();
            }
            var before = state.revision();
            leader.turn();
            boolean committed = !state.revision().equals(before);
            for (var invariant : invariants) {
                if (committed) {
                    invariant.afterCommit(this);
                }
                invariant.afterStep(this);
            }
        }
        now = end;
    }

    /** Commits a transaction and sends the new state to the agents. */
    void commit(List<Change> changes) {
        var transaction = new Transaction(state.revision(), now, "simulation", List.of(), changes, List.of());
        var applied = state.apply(transaction);
        if (!(applied instanceof Applied.Ok(var next))) {
            throw new Violation("stale: " + applied);
        }
        history.add(List.copyOf(changes));
        state = next;
        nodeStates = nodeStates.map(before -> before.next(next, changes, ViewGuard.NONE));
        invariants.forEach(invariant -> invariant.committed(this, changes));
        for (var agent : List.copyOf(agents.values())) {
            agent.offer(next);
        }
    }

    /** A node joins. */
    public void add(Node node) {
        agents.put(node.id(), new Agent(this, node.id()));
        int number = agents.size();
        // Every third node has no WireGuard.
        var path = new DataPath("192.0.2." + number, 1500).withWireguardKey(number % 3 == 0 ? "" : "key-" + number);
        var description = node.description().with(Optional.of(path)).withServiceAddresses(number % 2 == 0);
        var transit = new Ipv4Address(FIRST_TRANSIT.bits() + number);
        leader.request(new Change.PutNode(node.with(transit).with(description, now)));
    }

    /** The node's agent reports exactly these conditions. */
    public void setConditions(NodeId id, NodeCondition.Kind... kinds) {
        var conditions = Arrays.stream(kinds)
                .map(kind -> new NodeCondition(kind, Advice.of("simulated"), now))
                .toList();
        leader.withPendingRequests()
                .nodes()
                .get(id)
                .ifPresent(node -> leader.request(new Change.PutNode(node.withConditions(conditions, now))));
    }

    /** Returns all tasks, cached per state. */
    @SuppressWarnings("ReferenceEquality") // The cache is valid only for the same state object.
    public List<Task> tasks() {
        if (listed != state) {
            tasks.clear();
            state.tasks().byService().forEach((_, table) -> table.forEach(task -> tasks.add(task)));
            listed = state;
        }
        return tasks;
    }

    public Optional<Service> service(String name) {
        Optional<Service> found = Optional.empty();
        for (var service : state.services()) {
            if (service.name().equals(name) && !service.removing()) {
                found = Optional.of(service);
            }
        }
        return found;
    }

    public boolean down(NodeId node) {
        return down(state, node);
    }

    public static boolean down(ClusterState state, NodeId node) {
        return state.nodes()
                .get(node)
                .map(it -> it.status().state() == Node.State.DOWN)
                .orElse(true);
    }
}
