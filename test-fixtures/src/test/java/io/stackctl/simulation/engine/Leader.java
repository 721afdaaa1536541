package io.stackctl.simulation.engine;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.reconcile.NodeLag;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Observed.NodeObservation;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.StageTrace;
import io.stackctl.reconcile.Tick;
import io.stackctl.reconcile.TickCache;
import io.stackctl.rollout.PortReadiness;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.wire.LegacyTaskText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The simulated control loop: it turns reports and requests into transactions by running the reconciler. */
public final class Leader {
    /** The most ticks allowed at one instant. More means that the reconciler does not converge. */
    private static final int TICKS = 40;

    private record Report(
            NodeId node,
            TaskKey task,
            Phase phase,
            TaskActivity activity,
            ListeningPorts ports,
            Optional<String> error,
            Optional<TaskFiles.Observation> storage) {}

    /** Whether invariants see each change of a task. */
    boolean traced = true;

    /** What the reconciler is shown of the state. A test plants a bug by hiding something. */
    public UnaryOperator<ClusterState> sees = UnaryOperator.identity();

    /** Increases with each new leader. */
    public int term;

    private final World world;
    private final Optional<PlantedBug> bug;
    private final boolean looksTwice;
    private final int tasksPerTick;
    private final List<Report> reports = new ArrayList<>();
    private final List<Change> requests = new ArrayList<>();
    private final SortedMap<NodeId, Revision> applied = new TreeMap<>();
    private final SortedMap<NodeId, Instant> received = new TreeMap<>();
    private Instant since = Instant.EPOCH;
    private Duration wallOffset = Duration.ZERO;
    private TickCache tickCache;
    private Optional<NodeLag> lag = Optional.empty();
    private int lastId;
    private Instant wakeAt = Instant.MAX;
    /** Whether input has arrived or the leader has changed since the last turn. */
    private boolean update = true;
    /** Whether the next turn's proposal is lost instead of committed. */
    private boolean losesNext;

    /** If {@code looksTwice} is set, each tick also runs without the cache, and the results are compared. */
    Leader(World world, Optional<PlantedBug> bug, boolean looksTwice, int tasksPerTick) {
        this.world = world;
        this.bug = bug;
        this.looksTwice = looksTwice;
        this.tasksPerTick = tasksPerTick;
        this.tickCache = new TickCache(tasksPerTick);
    }

    public void report(NodeId node, TaskKey task, Phase phase) {
        report(node, task, phase, Optional.empty());
    }

    public void report(NodeId node, TaskKey task, Phase phase, Optional<String> error) {
        report(node, task, phase, phase.name().toLowerCase(Locale.ROOT), error);
    }

    public void report(NodeId node, TaskKey task, Phase phase, String message, Optional<String> error) {
        receive(new Report(node, task, phase, activity(message), ListeningPorts.UNKNOWN, error, Optional.empty()));
    }

    void report(
            NodeId node,
            TaskKey task,
            Phase phase,
            ListeningPorts ports,
            Optional<String> error,
            Optional<TaskFiles.Observation> storage) {
        var activity = activity(phase.name().toLowerCase(Locale.ROOT));
        receive(new Report(node, task, phase, activity, ports, error, storage));
    }

    private static TaskActivity activity(String message) {
        return new TaskActivity(LegacyTaskText.activityKind(message), message);
    }

    private void receive(Report report) {
        reports.add(report);
        recordContact(report.node());
        update = true;
    }

    void applied(NodeId node, Revision revision) {
        var before = appliedBy(node);
        applied.put(node, revision.compareTo(before) > 0 ? revision : before);
        recordContact(node);
        update = true;
    }

    /** Records contact with the node. */
    void recordContact(NodeId node) {
        received.put(node, world.now);
    }

    Revision appliedBy(NodeId node) {
        return applied.getOrDefault(node, Revision.ZERO);
    }

    /** Enables out-of-sync detection. In simulations where nodes never stall, its timers would only slow the run. */
    public void watchLag() {
        lag = Optional.of(new NodeLag(node ->
                Optional.ofNullable(world.agents.get(node)).filter(Agent::up).map(_ -> appliedBy(node))));
    }

    public void request(Change... changes) {
        requests.addAll(List.of(changes));
        update = true;
    }

    /** Returns the state with the pending requests applied. */
    public ClusterState withPendingRequests() {
        return world.state.with(requests);
    }

    /** Skips the IDs that a stored state may already have taken from the same sequence. */
    public void skipIds() {
        lastId += 10_000;
    }

    public String newId() {
        String number = Integer.toString(++lastId);
        return "o" + "0".repeat(Math.max(0, 5 - number.length())) + number;
    }

    /** Sets the wall clock, which only schedules follow. */
    public void setWallOffset(Duration offset) {
        world.coverage.count(offset.compareTo(wallOffset) < 0 ? "clock set back" : "clock set forward");
        wallOffset = offset;
        update = true;
    }

    public Instant wall() {
        return world.now.plus(wallOffset);
    }

    /** Fails over to a new leader, which knows only the replicated state. */
    public void change() {
        world.coverage.hit(Fault.LEADER_CHANGE);
        for (var service : world.state.services()) {
            if (service.progress() instanceof Progress.Rolling rolling
                    && rolling.direction() == Progress.Direction.BACK) {
                world.coverage.hit(Fault.LEADER_CHANGE_IN_ROLLBACK);
            }
        }
        losesNext = world.chance(0.5);
        applied.clear();
        received.clear();
        since = world.now;
        term++;
        lag.ifPresent(_ -> watchLag());
        tickCache = new TickCache(tasksPerTick);
        update = true;
        world.agents.values().forEach(agent -> world.after(world.between(100, 2_000), agent::announce));
    }

    /** Runs the control loop if there is new input or a timer is due, and returns whether it ran. */
    boolean turn() {
        if (!update && world.now.isBefore(wakeAt)) {
            return false;
        }
        update = false;
        wakeAt = Instant.MAX;
        var waiting = new ArrayList<Change>(requests);
        requests.clear();
        var draft = world.state.with(waiting);
        if (losesNext && !reports.isEmpty()) {
            world.coverage.hit(Fault.PROPOSAL_LOST);
            reports.clear();
            losesNext = false;
        }
        for (var report : reports) {
            var received = received(draft, report);
            if (received.isPresent()) {
                waiting.add(new Change.PutTask(received.get()));
                draft = draft.with(waiting.getLast());
                compare("Agent", world.state, draft);
            }
        }
        reports.clear();
        if (lag.isPresent()) {
            var marks = lag.get().changes(draft, world.now, Integer.MAX_VALUE);
            marks.forEach(_ -> world.coverage.hit(Fault.NODE_BEHIND));
            waiting.addAll(marks);
            draft = draft.with(marks);
        }
        // A round has at most one tick per service. A tick without changes may continue a round, but not forever.
        int parts = worksInRounds() ? draft.services().size() + 1 : 1;
        for (int i = 0; i < TICKS * parts; i++) {
            var tick = tick(sees.apply(draft));
            waiting.addAll(tick.changes());
            if (!waiting.isEmpty()) {
                world.commit(waiting);
                waiting.clear();
            }
            draft = world.state;
            if (tick.changes().isEmpty() && !(worksInRounds() && tick.wakeAt().equals(Optional.of(world.now)))) {
                tick.wakeAt().ifPresent(this::wake);
                lag.flatMap(known -> known.wakeAt(world.state, world.now))
                        .filter(wakeAt::isAfter)
                        .ifPresent(this::wake);
                return true;
            }
        }
        throw new Violation("the tick does not settle: " + tick(draft).changes());
    }

    private boolean worksInRounds() {
        return tasksPerTick < Limits.TASKS_PER_TICK;
    }

    private Optional<Task> received(ClusterState draft, Report report) {
        var status = new Status(
                        report.phase(),
                        world.now,
                        report.activity(),
                        report.error().map(LegacyTaskText::error),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        false,
                        List.of(),
                        new TreeMap<>())
                .withPhase(report.phase(), world.now, report.activity())
                .withPorts(report.ports());
        Status complete = report.storage().map(storage -> storage.addTo(status)).orElse(status);
        return draft.tasks()
                .get(report.task())
                .filter(task -> task.node().equals(Optional.of(report.node())))
                .flatMap(task -> task.applyStatusReport(PortReadiness.judge(draft, task, complete)));
    }

    private void wake(Instant when) {
        Violation.unless(when.isAfter(world.now), "wakes at %s, which is not after %s", when, world.now);
        wakeAt = when;
        world.at(when, () -> {});
    }

    private Tick tick(ClusterState state) {
        var observed = observed(state);
        if (bug.isPresent()) {
            return bug.get().tick(state, observed, this::newId, this::compare);
        }
        if (!traced) {
            return Reconciler.tick(state, observed, this::newId, tickCache);
        }
        var tick = looksTwice
                ? compared(state, observed)
                : StageTrace.tick(state, observed, this::newId, tickCache, this::compare);
        Violation.unless(tick.changes().size() <= Limits.CHANGES_PER_TICK, "too many changes");
        return tick;
    }

    private Observed observed(ClusterState state) {
        var observations = new TreeMap<NodeId, NodeObservation>();
        received.forEach((node, when) ->
                observations.put(node, new NodeObservation(!World.down(state, node), appliedBy(node), when)));
        return new Observed(
                        world.now, since, observations, new EveryMinute(), Collections.emptySortedSet(), Duration.ZERO)
                .withWallOffset(wallOffset);
    }

    /** Checks that a tick gives the same result with and without the cache. */
    private Tick compared(ClusterState state, Observed observed) {
        int before = lastId;
        var full = StageTrace.tick(state, observed, this::newId, this::compare);
        int after = lastId;
        lastId = before;
        Ids again = this::newId;
        var quick = Reconciler.tick(state, observed, again, tickCache);
        lastId = after;
        Violation.unless(
                full.changes().equals(quick.changes()),
                "the cache produces different changes: %s instead of %s",
                quick.changes(),
                full.changes());
        Violation.unless(
                full.wakeAt().equals(quick.wakeAt()), "the cache wakes at %s, not %s", quick.wakeAt(), full.wakeAt());
        return full;
    }

    /** Reports one component's task changes to the invariants. */
    @SuppressWarnings("ReferenceEquality") // Untouched tables and tasks are the same object.
    private void compare(String who, ClusterState before, ClusterState after) {
        if (!traced || before.tasks() == after.tasks()) {
            return;
        }
        var removed = new ArrayList<Task>();
        before.tasks()
                .byService()
                .forEachChange(
                        after.tasks().byService(),
                        (old, tasks) -> old == tasks,
                        (service, tasks) -> {
                            Table<TaskId, Task> old = before.tasks().of(service);
                            old.forEachChange(
                                    tasks,
                                    (was, task) -> was == task,
                                    (id, task) -> changed(who, after, old.get(id), task),
                                    id -> removed.add(old.get(id).orElseThrow()));
                        },
                        service -> before.tasks().of(service).forEach(task -> removed.add(task)));
        for (var task : removed) {
            for (var invariant : world.invariants) {
                invariant.removed(world, who, task);
            }
        }
    }

    private void changed(String who, ClusterState after, Optional<Task> was, Task is) {
        for (var invariant : world.invariants) {
            invariant.changed(world, who, after, was, is);
        }
    }
}
