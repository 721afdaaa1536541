package io.stackctl.simulation.engine;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.agent.task.TaskAbandonment;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.DesiredNodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A simulated agent. It applies the cluster state with some lag, runs containers and reports their status. */
public final class Agent {
    /** The container label that makes a simulated process exit by itself. */
    public static final String EXITS = "exits";

    private static final Duration RESEND = Duration.ofSeconds(3);

    private final World world;
    private final NodeId node;
    public final SortedMap<TaskKey, Container> containers = new TreeMap<>();
    public ClusterState view = ClusterState.EMPTY;
    public final AgentLease lease;
    public final AgentEngine engine;
    public final AgentVolumes volumes = new AgentVolumes();
    final AgentDisk disk;
    /** Whether the node is reachable. */
    boolean connected = true;
    /** Whether the daemon is running. */
    boolean daemon = true;
    /** Since when the daemon has been absent from a host that was in the cluster's reach all the time. */
    public Optional<Instant> onlyDaemonAbsentSince = Optional.empty();
    /** Whether the daemon stays away for so long that the lease guards must stop containers. */
    boolean guardsAct;
    /** From the start of an orderly shutdown until the host is back. */
    boolean shuttingDown;

    /** Incremented on each disconnect. Messages sent in an earlier session are dropped. */
    int session;

    /** The revision at which DNS and load balancing are stuck. Task assignments are still applied. */
    private Optional<Revision> stalled = Optional.empty();

    /** What DNS and load balancing have applied, if the world {@linkplain World#observePorts observes ports}. */
    Optional<DesiredNodeState> applied = Optional.empty();

    final SortedMap<TaskKey, Server> servers = new TreeMap<>();

    private boolean resends;
    private boolean adopting;
    /** The session in which {@link #view} was received. */
    private int viewSession;

    public Agent(World world, NodeId node) {
        this.world = world;
        this.node = node;
        this.lease = new AgentLease(world, this);
        this.engine = new AgentEngine(world, this);
        this.disk = new AgentDisk(world, this);
    }

    public NodeId node() {
        return node;
    }

    public boolean up() {
        return connected && daemon;
    }

    /** Sends the newest state to this node. */
    public void offer(ClusterState newest) {
        if (up() && !adopting) {
            adopting = true;
            world.after(world.between(50, world.chance(world.weather.late()) ? 3_000 : 400), this::adopt);
        }
    }

    private void adopt() {
        adopting = false;
        if (!up()) {
            return;
        }
        view = world.state;
        viewSession = session;
        if (stalled.isEmpty()) {
            applied = world.nodeStates.map(states -> states.desiredState(node));
        }
        followAll();
        servers.values().removeIf(Server::hasEnded);
        servers.values().forEach(Server::check);
        containers.keySet().removeIf(key -> view.tasks().get(key).isEmpty());
        announce();
    }

    /** Applies the last state received from the managers to all tasks. */
    void followAll() {
        view.tasks().byService().forEach((_, tasks) -> tasks.forEach(task -> follow(task)));
    }

    public void stall() {
        stalled = Optional.of(followed());
    }

    public void catchUp() {
        stalled = Optional.empty();
        announce();
    }

    /** Returns the revision that DNS and load balancing have applied. */
    public Revision followed() {
        return stalled.orElse(view.revision());
    }

    /** Reports the applied revision to the leader. */
    void announce() {
        var revision = followed();
        send(() -> world.leader.applied(node, revision));
        resendLater();
    }

    private void follow(Task task) {
        if (!daemon || !task.node().filter(node::equals).isPresent() || !task.alive()) {
            return;
        }
        var container = containers.get(task.key());
        if (container == null) {
            container =
                    new Container(task.slot(), view.spec(task.spec()).timings().lease());
            containers.put(task.key(), container);
            engine.judgeSoon();
            if (task.shouldRun()) {
                prepareSoon(task.key(), container);
            } else {
                become(task.key(), container, Phase.SHUTDOWN);
                return;
            }
        }
        if (task.desired().compareTo(Desired.SHUTDOWN) >= 0) {
            stop(task.key(), container);
        } else if (task.desired() != Desired.READY) {
            start(task.key(), container);
        }
    }

    void prepareSoon(TaskKey key, Container container) {
        world.after(world.between(100, 1_500), () -> prepare(key, container));
    }

    private void prepare(TaskKey key, Container container) {
        if (!daemon || !engine.responses || container.phase != Phase.ACCEPTED || container.stopping) {
            return;
        }
        var obstacle = spec(key).flatMap(spec -> volumes.obstacle(spec, container.slot, node));
        if (obstacle.isPresent()) {
            send(() -> world.leader.report(node, key, Phase.ACCEPTED, obstacle));
            prepareSoon(key, container);
            return;
        }
        if (world.now.isBefore(engine.pullsStallUntil)) {
            world.coverage.hit(Fault.PULL_STALLED);
            send(() -> world.leader.report(node, key, Phase.ACCEPTED, "pulling image: no progress", Optional.empty()));
            prepareSoon(key, container);
            return;
        }
        if (Images.rejects(image(key))) {
            world.coverage.hit(Fault.TASK_REJECTED);
            become(key, container, Phase.REJECTED);
            return;
        }
        container.files = view.tasks().get(key).flatMap(task -> disk.mount(task, view.spec(task.spec()), container));
        become(key, container, Phase.READY);
        world.after(Duration.ZERO, () -> view.tasks().get(key).ifPresent(this::follow));
    }

    private void start(TaskKey key, Container container) {
        if (container.phase != Phase.READY || container.starting || !engine.responses || !lease.allows(container)) {
            return;
        }
        if (shuttingDown || (container.lease.isPresent() && viewSession != session)) {
            return;
        }
        if (container.files.filter(files -> container.stopping || !files.open()).isPresent()) {
            world.after(RESEND, () -> view.tasks().get(key).ifPresent(this::follow));
            return;
        }

        container.starting = true;
        lease.watch(container);
        for (var invariant : world.invariants) {
            invariant.beforeStart(world, node, key);
        }
        container.phase = Phase.STARTING;
        container.files.ifPresent(TaskFiles::start);
        become(key, container, Phase.STARTING);
        if (Images.quits(image(key))) {
            world.after(world.between(100, 400), () -> {
                if (container.phase == Phase.STARTING && !container.stopping) {
                    become(key, container, Phase.COMPLETE);
                }
            });
            return;
        }
        if (applied.isPresent()) {
            var server = new Server(world, this, key, container);
            servers.put(key, server);
            server.start(image(key));
            return;
        }
        if (Images.hangs(image(key))) {
            if (spec(key).filter(ProjectLifecycle::applies).isPresent()) {
                world.after(
                        Duration.ofSeconds(4),
                        () -> send(
                                () -> world.leader.report(node, key, Phase.STARTING, Optional.of(Status.UNHEALTHY))));
            }
            return;
        }
        world.after(Images.startsSlowly(image(key)) ? Duration.ofSeconds(20) : world.between(200, 2_500), () -> {
            if (container.phase != Phase.STARTING || container.stopping || container.gone) {
                return;
            }
            if (image(key).startsWith(Images.STRICT_LATE) && refusesSchema(key)) {
                become(key, container, Phase.RUNNING);
                world.after(Duration.ofSeconds(1), () -> fail(key, container));
            } else if (Images.failsAtStart(image(key))
                    || refusesSchema(key)
                    || world.chance(world.weather.failures())) {
                fail(key, container);
            } else {
                become(key, container, Phase.RUNNING);
                live(key, container);
            }
        });
    }

    void live(TaskKey key, Container container) {
        if (Images.crashesLate(image(key))) {
            world.after(Images.LATE_CRASH, () -> fail(key, container));
        } else if (Images.crashes(image(key)) || world.chance(world.weather.failures())) {
            world.after(world.between(500, 20_000), () -> fail(key, container));
        } else if (Images.ends(image(key))
                || Images.recycles(image(key))
                || spec(key)
                        .filter(spec ->
                                spec.mode().job() || spec.container().labels().containsKey(EXITS))
                        .isPresent()) {
            world.after(runTime(image(key)), () -> {
                if (container.phase == Phase.RUNNING && !container.stopping && !engine.hides(container)) {
                    if (!Images.good(image(key))) {
                        world.coverage.hit(Fault.TASK_ENDED_EARLY);
                    }
                    spec(key)
                            .filter(spec -> spec.schedule().isEmpty())
                            .ifPresent(spec -> world.schemas.merge(
                                    stackOf(spec), Images.tag(spec.container().image()), Math::max));
                    become(key, container, Phase.COMPLETE);
                }
            });
        }
    }

    private boolean refusesSchema(TaskKey key) {
        return image(key).startsWith(Images.STRICT)
                && spec(key)
                        .filter(spec -> Images.tag(image(key)) < world.schemas.getOrDefault(stackOf(spec), 0))
                        .isPresent();
    }

    private static String stackOf(ServiceSpec spec) {
        return spec.name().split("_", 2)[0];
    }

    private Duration runTime(String image) {
        if (Images.completesSlowly(image)) {
            return Images.LONG_JOB;
        }
        return Images.recycles(image) ? world.between(7_000, 9_000) : world.between(500, 5_000);
    }

    void fail(TaskKey key, Container container) {
        if (container.live() && !container.stopping && !engine.hides(container)) {
            world.coverage.hit(Fault.TASK_FAILED);
            become(key, container, Phase.FAILED);
        }
    }

    private void stop(TaskKey key, Container container) {
        if (container.ended() || container.stopping || engine.keeps(container)) {
            return;
        }
        container.stopping = true;
        var began = world.now;
        boolean finishesJob = container.live()
                && spec(key).map(Images::behavior).filter(Images::stopsSlowly).isPresent();
        world.after(finishesJob ? Images.LONG_JOB : world.between(100, 3_000), () -> kill(key, container, began));
    }

    /** Retries until the container exits, or until the real agent's rule lets the task end without that. */
    private void kill(TaskKey key, Container container, Instant began) {
        if (container.ended()) {
            return;
        }
        var spec = engine.kills() || !container.live() ? Optional.<ServiceSpec>empty() : spec(key);
        if (spec.isEmpty()) {
            become(key, container, shuttingDown && container.live() ? Phase.ORPHANED : Phase.SHUTDOWN);
            return;
        }
        container.survivedKill = true;
        var obstacle = TaskAbandonment.reasonToWait(spec.get(), container.slot, Set.of());
        boolean overdue = !world.now.isBefore(began.plus(AgentLimits.KILL_TIMEOUT));
        if (overdue && obstacle.isEmpty()) {
            world.coverage.hit(Fault.UNKILLABLE_TASK_ABANDONED);
            engine.survivors.add(spec.get());
            become(key, container, Phase.SHUTDOWN);
            return;
        }
        if (overdue) {
            world.coverage.hit(Fault.UNKILLABLE_TASK_HELD);
        }
        var phase = container.phase;
        send(() -> world.leader.report(
                node, key, phase, Optional.of(Task.STOP_FAILURE + obstacle.orElse("it survives SIGKILL"))));
        world.after(RESEND, () -> kill(key, container, began));
    }

    public void become(TaskKey key, Container container, Phase phase) {
        if (phase.terminal() && container.live()) {
            container.files.ifPresent(files -> files.end(phase));
        }
        container.phase = phase;
        report(key, phase);
        resendLater();
    }

    private void report(TaskKey key, Phase phase) {
        ListeningPorts ports = Optional.ofNullable(containers.get(key))
                .map(container -> container.reportedPorts)
                .orElse(ListeningPorts.UNKNOWN);
        Optional<String> error = phase.failure() ? Images.error(image(key)).map(TaskError::text) : Optional.empty();
        Optional<TaskFiles> files = Optional.ofNullable(containers.get(key)).flatMap(container -> container.files);
        Optional<TaskFiles.Observation> storage = files.map(TaskFiles::report);
        send(() -> {
            if (storage.isEmpty() || files.orElseThrow().deliver(storage.get())) {
                world.leader.report(node, key, phase, ports, error, storage);
            }
        });
    }

    /** Sends a message to the leader, subject to simulated loss, delay and duplication. */
    void send(Runnable message) {
        if (!up()) {
            return;
        }
        var weather = world.weather;
        if (world.chance(weather.loss())) {
            world.coverage.hit(Fault.REPORT_LOST);
            return;
        }
        boolean late = world.chance(weather.late());
        if (late) {
            world.coverage.hit(Fault.REPORT_LATE);
        }
        deliver(message, late ? world.between(1_000, 8_000) : world.between(50, 300));
        if (world.chance(weather.twice())) {
            world.coverage.hit(Fault.REPORT_TWICE);
            deliver(message, world.between(100, 10_000));
        }
    }

    private void deliver(Runnable message, Duration delay) {
        int sent = session;
        world.after(delay, () -> {
            if (connected && session == sent) {
                message.run();
            }
        });
    }

    /** Resends reports until the leader has recorded them. */
    private void resendLater() {
        if (!resends) {
            resends = true;
            world.after(RESEND, this::resend);
        }
    }

    private void resend() {
        resends = false;
        if (!up()) {
            return;
        }
        boolean behind = world.leader.appliedBy(node).compareTo(followed()) < 0;
        if (behind) {
            announce();
        }
        for (var entry : new ArrayList<>(containers.entrySet())) {
            var key = entry.getKey();
            var phase = entry.getValue().phase;
            boolean update = world.state
                    .tasks()
                    .get(key)
                    .filter(task -> task.alive()
                            && (task.phase().compareTo(phase) < 0
                                    || entry.getValue()
                                            .files
                                            .filter(files -> !files.isRecordedIn(task.status()))
                                            .isPresent()))
                    .isPresent();
            if (update) {
                report(key, phase);
                resendLater();
            }
        }
    }

    public void cut() {
        onlyDaemonAbsentSince = Optional.empty();
        connected = false;
        session++;
    }

    /** Removes the node from the cluster. Only containers with a lease are still tracked. */
    public void leave() {
        cut();
        containers.values().removeIf(container -> container.lease.isEmpty());
    }

    void daemonDies() {
        onlyDaemonAbsentSince = Optional.of(world.now)
                .filter(_ ->
                        connected && !world.down(node()) && !World.down(world.leader.withPendingRequests(), node()));
        daemon = false;
        adopting = false;
        session++;
    }

    /** Restarts the daemon, which checks leases first. */
    void daemonStarts() {
        daemon = true;
        onlyDaemonAbsentSince = Optional.empty();
        guardsAct = false;
        lease.check();
        prepareAll();
        engine.judgeSoon();
        offer(world.state);
        resendLater();
    }

    void prepareAll() {
        containers.forEach((key, container) -> {
            if (container.phase == Phase.ACCEPTED && !container.stopping) {
                prepareSoon(key, container);
            }
        });
    }

    /** Stops a container whose lease has expired. */
    void expire(TaskKey key, Container container, Duration within) {
        container.stopping = true;
        world.coverage.hit(Fault.LEASE_ENDED);
        world.after(within, () -> {
            if (!container.ended()) {
                become(key, container, Phase.ORPHANED);
            }
        });
    }

    public void crashAll() {
        containers.forEach(this::fail);
    }

    void interruptAll() {
        containers.forEach((key, container) -> {
            if (container.live()) {
                become(key, container, Phase.ORPHANED);
            }
        });
    }

    public void reconnect(boolean rebooted) {
        connected = true;
        adopting = false;
        if (rebooted) {
            interruptAll();
        }
        shuttingDown = false;
        offer(world.state);
        resendLater();
    }

    private String image(TaskKey key) {
        Container container = containers.get(key);
        if (container != null && world.slotBehaviors.containsKey(container.slot)) {
            return world.slotBehaviors.get(container.slot);
        }
        if (world.nodeBehaviors.containsKey(node)) {
            return world.nodeBehaviors.get(node);
        }
        return spec(key).map(spec -> Images.behavior(spec, node)).orElse("good");
    }

    private Optional<ServiceSpec> spec(TaskKey key) {
        return view.tasks()
                .get(key)
                .or(() -> world.state.tasks().get(key))
                .flatMap(task -> view.specs()
                        .get(task.spec())
                        .or(() -> world.state.specs().get(task.spec())));
    }
}
