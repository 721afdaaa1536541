package io.stackctl.node.agent;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.lease.LeaseKeeper;
import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.process.KernelProcesses;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.stream.RunStream;
import io.stackctl.node.agent.task.ContainerRuns;
import io.stackctl.node.agent.task.Contents;
import io.stackctl.node.agent.task.EngineWatch;
import io.stackctl.node.agent.task.HostState;
import io.stackctl.node.agent.task.Inbox.Instructions;
import io.stackctl.node.agent.task.LocalRoutingTracker;
import io.stackctl.node.agent.task.NamespaceOwners;
import io.stackctl.node.agent.task.NetworkReadiness;
import io.stackctl.node.agent.task.Networks;
import io.stackctl.node.agent.task.NodePublishedPorts;
import io.stackctl.node.agent.task.PortSearchPace;
import io.stackctl.node.agent.task.RegistryCredentialCache;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.task.StaleTaskBarrier;
import io.stackctl.node.agent.task.Sweeper;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.agent.task.TaskRunnerContext;
import io.stackctl.node.agent.task.TaskSockets;
import io.stackctl.node.agent.task.TraefikProxies;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.dataplane.PortProbe;
import io.stackctl.node.dataplane.tunnel.NetworkJoiner;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.node.limits.Limits;
import io.stackctl.spec.Immutable;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.TaskAssignment;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs the tasks of the desired node state: one runner per task, plus their networks and files. Removes whatever is no
 * longer desired. Containers outlive the worker, and the next worker adopts them.
 */
public final class Worker implements AutoCloseable {
    private final TaskRunnerContext context;
    private final Sweeper sweeper;
    private final RunnerSignals signals;
    private final EngineWatch watch;
    private final LeaseKeeper keeper;
    private final DisconnectionTracker disconnections;
    /** Runners by task, including finished runners whose task is still in the desired state. */
    private final Map<TaskKey, RunnerThread> runners = new TreeMap<>();
    /** Tasks whose runner has finished. */
    private final Set<TaskKey> finished = new HashSet<>();

    /** Task keys by task ID, because requests for logs and commands carry only the task ID. */
    private final Map<String, TaskKey> byTask = new HashMap<>();

    private Revision newestRevision = Revision.ZERO;
    /** Whether any task in the desired state has a lease. */
    private volatile boolean hasLeasedTasks;

    private volatile boolean cleansImages;
    private HostState hostState = HostState.UP;
    private boolean started;
    private boolean closed;

    private record RunnerThread(TaskRunner runner, Thread thread) {}

    /**
     * Creates a worker for an engine. {@code files}, {@code reporter} and {@code leases} may be shared with an earlier
     * worker in this process.
     */
    public static Worker create(
            Owner owner,
            ContainerRuntime runtime,
            SecretFiles files,
            NetworkJoiner joiner,
            PortProbe ports,
            Reporter reporter,
            Leases leases,
            InstantSource clock,
            TaskSockets sockets,
            UsedVolumes volumes,
            ContainerRuns runs) {
        return new Worker(new TaskRunnerContext(
                owner,
                runtime,
                new Images(runtime),
                files,
                new Networks(runtime, joiner),
                new NodePublishedPorts(ports),
                new Contents(),
                new RegistryCredentialCache(),
                reporter,
                leases,
                new StaleTaskBarrier(AgentLimits.STALE_TASK_TIMEOUT, () -> engineResponds(runtime)),
                new LocalRoutingTracker(),
                new NetworkReadiness(),
                new KernelProcesses(),
                clock,
                TaskRunnerContext.Retry.DEFAULT,
                new FairLimit(AgentLimits.MAX_STARTS_IN_FLIGHT),
                Files::exists,
                sockets,
                volumes,
                new NamespaceOwners(),
                new PortSearchPace(),
                new TraefikProxies(),
                runs));
    }

    UsedVolumes volumes() {
        return context.volumes();
    }

    Contents contents() {
        return context.contents();
    }

    Images images() {
        return context.images();
    }

    private static boolean engineResponds(ContainerRuntime runtime) {
        try {
            runtime.describe();
            return true;
        } catch (RuntimeFailure failure) {
            return !failure.unreachable();
        }
    }

    Worker(TaskRunnerContext context) {
        this.context = context;
        this.disconnections = new DisconnectionTracker(context.leases()::now);
        this.sweeper = new Sweeper(context, this::knownTaskIds);
        this.signals = new RunnerSignals(this::runners, context.images());
        this.watch = new EngineWatch(context, signals);
        this.keeper = new LeaseKeeper(
                context.runtime(),
                context.leases(),
                this::leasedTasks,
                task -> checkSoon(task.task().value()),
                _ -> {});
    }

    /** Starts watching the engine. Idempotent. */
    public synchronized void start() {
        if (!started) {
            started = true;
            context.leases().onStartUnblocked(signals::anythingChanged);
            context.staleTasks().onOpen(signals::anythingChanged);
            watch.start();
            keeper.start();
            sweeper.start();
        }
    }

    /**
     * Adopts the tasks of the state saved on disk: watches their containers and reports those that exited. Tasks with
     * an expired lease are stopped first. Nothing is created, started or removed until {@link #apply} receives a state
     * from a manager.
     */
    public void resume(DesiredNodeState nodeState, Map<TaskKey, Status> recorded) {
        keeper.stopOverdue(nodeState.tasks().values());
        routingApplied(nodeState);
        synchronized (this) {
            newestRevision = nodeState.revision();
            updateRunners(nodeState, recorded, false, false);
        }
    }

    /** Whether any task on this node has a lease. */
    boolean hasLeasedTasks() {
        return hasLeasedTasks;
    }

    Leases leases() {
        return context.leases();
    }

    public DisconnectionTracker disconnections() {
        return disconnections;
    }

    private synchronized List<TaskAssignment> leasedTasks() {
        var statuses = context.reporter().statuses();
        return runners.values().stream()
                .map(running -> running.runner().instructions().assignment())
                .filter(task -> task.spec().timings().lease().isPresent())
                .filter(task -> Optional.ofNullable(statuses.get(task.key()))
                        .map(status -> !status.phase().terminal())
                        .orElse(true))
                .toList();
    }

    /**
     * Applies the desired node state without blocking.
     *
     * @param received secret and config contents sent with it; earlier contents are kept while a task references them
     * @param complete whether this is a full state rather than a delta; if so, the node's objects that the state does
     *     not list are removed, unless the state is older than a state already applied
     */
    public synchronized void apply(DesiredNodeState nodeState, Map<ContentKey, Bytes> received, boolean complete) {
        context.contents().update(nodeState, received);
        boolean first = !sweeper.allowed();
        if (complete && !closed) {
            if (nodeState.revision().compareTo(newestRevision) >= 0) {
                sweeper.allow();
            }
            var stale = staleTasks(nodeState, disconnections.pollPossiblyMarkedDown());
            context.staleTasks().begin(stale, first && sweeper.allowed());
            // A task that just ended may have reported its end before the stale task barrier began waiting for it, so
            // check each task again.
            stale.keySet().forEach(task -> checkSoon(task.task().value()));
        }
        boolean sameNetworks = context.networks().matchesDesired(nodeState.networks());
        updateRunners(nodeState, Immutable.emptyMap(), true, !first);
        context.leases().assignmentsReceived();
        if (nodeState.revision().compareTo(newestRevision) > 0) {
            newestRevision = nodeState.revision();
        }
        if (complete || !sameNetworks) {
            sweeper.sweepSoon();
        } else {
            sweeper.sweepLater();
        }
    }

    /**
     * Applies the cluster's settings for log rotation and image cleanup, which a session receives before its first
     * task. Existing containers are unaffected.
     */
    void limitDiskUse(boolean rotateLogs, boolean cleanImages) {
        context.runtime().rotateLogs(rotateLogs);
        cleansImages = cleanImages;
    }

    boolean cleansImages() {
        return cleansImages;
    }

    /** Replaces all registry credentials. Call before passing the state that they came with to {@link #apply}. */
    void setRegistryCredentials(Map<RegistryCredentialCache.Key, RegistryLogin> logins) {
        context.credentials().replace(logins);
    }

    /**
     * Returns the tasks that this state shuts down or no longer lists. Tasks already told to stop are omitted, because
     * the managers wait for them to stop. After a disconnection they are included, because managers do not wait for a
     * node that is down.
     */
    private Map<TaskKey, TaskAssignment> staleTasks(DesiredNodeState nodeState, boolean wasDisconnected) {
        var stale = new TreeMap<TaskKey, TaskAssignment>();
        nodeState.tasks().forEach((key, task) -> {
            if (task.desired().compareTo(Desired.SHUTDOWN) >= 0) {
                stale.put(key, task);
            }
        });
        var statuses = context.reporter().statuses();
        runners.forEach((key, running) -> {
            var instructions = running.runner().instructions();
            var status = Optional.ofNullable(statuses.get(key));
            boolean ended = finished.contains(key)
                    || status.filter(known -> known.phase().terminal()).isPresent();
            if (ended || (instructions.mustStop() && !wasDisconnected)) {
                stale.remove(key);
            } else if (!nodeState.tasks().containsKey(key)) {
                stale.put(key, instructions.assignment());
            }
        });
        return stale;
    }

    /** Records that this state has been applied to the node's DNS and load balancing. */
    void routingApplied(DesiredNodeState nodeState) {
        context.routing().update(nodeState);
    }

    /** Returns the networks of the latest desired state. */
    public List<NetworkAssignment> networks() {
        return context.networks().all();
    }

    /**
     * Creates the missing networks of the latest desired state. If that takes too long, the remaining networks are left
     * for the next call.
     */
    Networks.SetupResult ensureNetworks() throws InterruptedException {
        var deadline = leases().now().plus(AgentLimits.NETWORK_SETUP_PASS_TIMEOUT);
        return context.networks().ensureAll(() -> leases().now().compareTo(deadline) >= 0);
    }

    NetworkReadiness readiness() {
        return context.readiness();
    }

    /** {@code unknownTasksAreNew} means that tasks unknown to the worker have never run on this node. */
    private void updateRunners(
            DesiredNodeState nodeState, Map<TaskKey, Status> recorded, boolean confirmed, boolean unknownTasksAreNew) {
        if (closed) {
            return;
        }
        context.networks().setDesired(nodeState.networks());
        context.publishedPorts().update(nodeState);
        context.namespaces().update(nodeState);
        context.runs().update(nodeState);
        context.proxies().update(nodeState);
        for (var task : nodeState.tasks().values()) {
            var running = runners.get(task.key());
            if (running == null) {
                start(task, Optional.ofNullable(recorded.get(task.key())), confirmed, unknownTasksAreNew);
            } else {
                running.runner().instruct(new Instructions(task, confirmed, false));
            }
        }
        for (var entry : new TreeMap<>(runners).entrySet()) {
            if (!nodeState.tasks().containsKey(entry.getKey())) {
                taskDeleted(entry.getKey(), entry.getValue());
            }
        }
        hasLeasedTasks = nodeState.tasks().values().stream()
                .anyMatch(task -> task.spec().timings().lease().isPresent());
        keeper.changed();
    }

    private void start(TaskAssignment task, Optional<Status> recorded, boolean confirmed, boolean unknownTasksAreNew) {
        var key = task.key();
        var runner = new TaskRunner(
                context,
                new Instructions(task, confirmed, false),
                recorded,
                unknownTasksAreNew,
                () -> runnerFinished(key));
        runner.setHostState(hostState);
        var thread = Thread.ofVirtual().name("task-" + key.task()).unstarted(runner);
        runners.put(key, new RunnerThread(runner, thread));
        byTask.put(key.task().value(), key);
        thread.start();
    }

    /** Handles a task that the managers have deleted. */
    private void taskDeleted(TaskKey key, RunnerThread running) {
        var runner = running.runner();
        runner.instruct(new Instructions(runner.instructions().assignment(), true, true));
        context.reporter().forget(key);
        if (finished.contains(key)) {
            drop(key);
        }
    }

    /** Called last on the runner's thread, after the container and files are removed. */
    private synchronized void runnerFinished(TaskKey key) {
        finished.add(key);
        context.staleTasks().ended(key);
        var running = runners.get(key);
        if (running != null && running.runner().instructions().deleted()) {
            drop(key);
        }
        sweeper.sweepSoon();
    }

    private void drop(TaskKey key) {
        runners.remove(key);
        finished.remove(key);
        byTask.remove(key.task().value());
        context.reporter().forget(key);
        context.leases().forget(key);
    }

    private synchronized void checkSoon(String task) {
        Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .ifPresent(running -> running.runner().checkSoon());
    }

    public synchronized List<TaskRunner> runners() {
        return runners.values().stream().map(RunnerThread::runner).toList();
    }

    /** Sets the callback to run, on any thread, when a required network may have been removed. */
    void onNetworkLoss(Runnable callback) {
        signals.onNetworkLoss(callback);
    }

    private synchronized SortedSet<String> knownTaskIds() {
        var known = new TreeSet<>(byTask.keySet());
        runners().forEach(runner -> known.add(runner.instructions().assignment().containerTask()));
        return known;
    }

    /** Sets the callback to run, on any thread, when a container starts whose MAC addresses the engine may have chosen. */
    void onReassignedStart(Runnable callback) {
        signals.onReassignedStart(callback);
    }

    /** The task's time in a container that several tasks have used. */
    synchronized Optional<ContainerRuns.Run> run(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .flatMap(running ->
                        context.runs().of(running.runner().instructions().assignment()));
    }

    /** Returns the name of the task's container, if the task is in the desired state. */
    synchronized Optional<NamedContainer> container(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .map(running -> running.runner().instructions().assignment())
                .map(assignment -> new NamedContainer(assignment.key(), Labels.containerName(assignment)));
    }

    synchronized Optional<RunStream> runStream(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .flatMap(running -> running.runner().runStream());
    }

    /** The stack that this task counts toward in a {@link FairLimit}; an empty string for an unknown task. */
    synchronized String stack(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .map(running -> FairLimit.stackOf(
                        running.runner().instructions().assignment().spec()))
                .orElse("");
    }

    /** Returns the container names of all tasks, including containers not created yet. */
    synchronized List<NamedContainer> containers() {
        return runners.values().stream()
                .map(running -> running.runner().instructions().assignment())
                .map(assignment -> new NamedContainer(assignment.key(), Labels.containerName(assignment)))
                .toList();
    }

    Processes processes() {
        return context.processes();
    }

    /** A task and the current or future name of its container. */
    record NamedContainer(TaskKey task, String name) {}

    synchronized void setHostState(HostState next) {
        hostState = next;
        runners().forEach(runner -> runner.setHostState(next));
    }

    /** Whether any task's container may be running. */
    boolean hasStartedTasks() {
        return runners().stream().anyMatch(TaskRunner::mayBeRunning);
    }

    Duration longestStopGrace() {
        return runners().stream()
                .filter(TaskRunner::mayBeRunning)
                .map(runner ->
                        runner.instructions().assignment().spec().container().stopGrace())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Whether the engine is reachable. */
    public boolean engineResponds() {
        return watch.connected();
    }

    /** The number of tasks that are running on or assigned to the node. */
    public synchronized int taskCount() {
        return runners.size();
    }

    /** Sets the callback to run, on any thread, when the engine becomes reachable or unreachable. */
    public void onEngineChange(Runnable callback) {
        watch.onChange(callback);
    }

    /** Stops all threads so that they cannot interfere with a later worker in this process. Containers keep running. */
    @Override
    public void close() {
        List<Thread> threads;
        synchronized (this) {
            closed = true;
            threads = runners.values().stream().map(RunnerThread::thread).toList();
        }
        killRunsWithPartialInput();
        watch.close();
        keeper.close();
        context.staleTasks().close();
        Threads.interruptAndJoin(threads, Limits.CLOSE_TIMEOUT);
        context.images().cancelAll();
        sweeper.close();
    }

    private void killRunsWithPartialInput() {
        List<Thread> kills = runners().stream()
                .flatMap(runner -> runner.runStream().stream())
                .map(stream -> Thread.ofVirtual().start(stream::killIfInputIsPartial))
                .toList();
        Threads.await(kills, Limits.CLOSE_TIMEOUT);
    }
}
