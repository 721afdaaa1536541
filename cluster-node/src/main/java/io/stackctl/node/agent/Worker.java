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
import io.stackctl.node.agent.task.Contents;
import io.stackctl.node.agent.task.EngineWatch;
import io.stackctl.node.agent.task.Inbox.Orders;
import io.stackctl.node.agent.task.LocalRoutingTracker;
import io.stackctl.node.agent.task.NamespaceOwners;
import io.stackctl.node.agent.task.NetworkJoiner;
import io.stackctl.node.agent.task.Networks;
import io.stackctl.node.agent.task.NodePublishedPorts;
import io.stackctl.node.agent.task.PortProbe;
import io.stackctl.node.agent.task.RegistryCredentialCache;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.task.StaleTaskBarrier;
import io.stackctl.node.agent.task.Sweeper;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.agent.task.TaskRunnerContext;
import io.stackctl.node.agent.task.TaskSockets;
import io.stackctl.node.agent.thread.Threads;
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
import io.stackctl.node.volume.UsedVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.NodePicture;
import io.stackctl.view.TaskAssignment;
import java.nio.file.Files;
import java.time.InstantSource;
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
    private final TaskRunnerContext tools;
    private final Sweeper sweeper;
    private final RunnerSignals signals;
    private final EngineWatch watch;
    private final LeaseKeeper keeper;
    private final DisconnectionTracker absence;
    /** Runners by task, including finished runners whose task is still in the desired state. */
    private final Map<TaskKey, Running> runners = new TreeMap<>();
    /** Tasks whose runner has finished. */
    private final Set<TaskKey> finished = new HashSet<>();

    /** Task keys by task ID, because engine events carry only the task ID. */
    private final Map<String, TaskKey> byTask = new HashMap<>();

    private Revision newest = Revision.ZERO;
    /** Whether any task in the desired state has a lease. */
    private volatile boolean leased;

    private volatile boolean cleansImages;
    private boolean started;
    private boolean closed;

    private record Running(TaskRunner runner, Thread thread) {}

    /**
     * Creates a worker for an engine. {@code files}, {@code reporter} and {@code leases} may be shared with an earlier
     * worker in this process.
     */
    public static Worker on(
            Owner owner,
            ContainerRuntime runtime,
            SecretFiles files,
            NetworkJoiner joiner,
            PortProbe ports,
            Reporter reporter,
            Leases leases,
            InstantSource clock,
            TaskSockets sockets,
            UsedVolumes volumes) {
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
                new StaleTaskBarrier(AgentLimits.STALE_TASK_PATIENCE, () -> answers(runtime)),
                new LocalRoutingTracker(),
                new KernelProcesses(),
                clock,
                TaskRunnerContext.Retry.USUAL,
                new FairLimit(AgentLimits.STARTS_IN_FLIGHT),
                Files::exists,
                sockets,
                volumes,
                new NamespaceOwners()));
    }

    UsedVolumes volumes() {
        return tools.volumes();
    }

    Contents contents() {
        return tools.contents();
    }

    Images images() {
        return tools.images();
    }

    private static boolean answers(ContainerRuntime runtime) {
        try {
            runtime.describe();
            return true;
        } catch (RuntimeFailure failure) {
            return !failure.unreachable();
        }
    }

    Worker(TaskRunnerContext tools) {
        this.tools = tools;
        this.absence = new DisconnectionTracker(tools.leases()::now);
        this.sweeper = new Sweeper(tools, this::known);
        this.signals = new RunnerSignals(this::look, this::runners, tools.images());
        this.watch = new EngineWatch(tools, signals);
        this.keeper = new LeaseKeeper(
                tools.runtime(),
                tools.leases(),
                this::leasedTasks,
                task -> look(task.task().value()),
                _ -> {});
    }

    /** Starts watching the engine. Idempotent. */
    public synchronized void start() {
        if (!started) {
            started = true;
            tools.leases().onRevival(signals::anythingChanged);
            tools.staleTasks().onOver(signals::anythingChanged);
            watch.start();
            keeper.start();
            sweeper.start();
        }
    }

    /**
     * Adopts the tasks of the state saved on disk: watches their containers and reports those that exited. Tasks with
     * an expired lease are stopped first. Nothing is created, started or removed until {@link #follow} receives a state
     * from a manager.
     */
    public void resume(NodePicture picture, Map<TaskKey, Status> recorded) {
        keeper.endOverdue(picture.tasks().values());
        served(picture);
        synchronized (this) {
            newest = picture.revision();
            take(picture, recorded, false, false);
        }
    }

    /** Whether any task on this node has a lease. */
    boolean leased() {
        return leased;
    }

    Leases leases() {
        return tools.leases();
    }

    public DisconnectionTracker absence() {
        return absence;
    }

    private synchronized List<TaskAssignment> leasedTasks() {
        var statuses = tools.reporter().statuses();
        return runners.values().stream()
                .map(running -> running.runner().orders().assignment())
                .filter(task -> task.spec().pace().lease().isPresent())
                .filter(task -> Optional.ofNullable(statuses.get(task.key()))
                        .map(status -> !status.phase().terminal())
                        .orElse(true))
                .toList();
    }

    /**
     * Applies the desired node state without blocking.
     *
     * @param arrived secret and config contents sent with it; earlier contents are kept while a task references them
     * @param complete whether this is a full state rather than a delta; if so, the node's objects that it does not list
     *     are removed, unless it is older than a state already applied
     */
    public synchronized void follow(NodePicture picture, Map<ContentKey, Bytes> arrived, boolean complete) {
        tools.contents().follow(picture, arrived);
        boolean first = !sweeper.allowed();
        if (complete && !closed) {
            if (picture.revision().compareTo(newest) >= 0) {
                sweeper.allow();
            }
            var unwanted = unwanted(picture, absence.mattered());
            tools.staleTasks().begin(unwanted, first && sweeper.allowed());
            // A task that just ended may have reported that before the barrier began waiting for it.
            unwanted.keySet().forEach(task -> look(task.task().value()));
        }
        boolean sameNetworks = tools.networks().wants(picture.networks());
        take(picture, Immutable.emptyMap(), true, !first);
        tools.leases().assignmentsReceived();
        if (picture.revision().compareTo(newest) > 0) {
            newest = picture.revision();
        }
        if (complete || !sameNetworks) {
            sweeper.sweepSoon();
        } else {
            sweeper.sweepLater();
        }
    }

    /** Applies the cluster's settings, which a session receives before its first task. Existing containers are unaffected. */
    void limitDiskUse(boolean rotateLogs, boolean cleanImages) {
        tools.runtime().rotateLogs(rotateLogs);
        cleansImages = cleanImages;
    }

    boolean cleansImages() {
        return cleansImages;
    }

    /** Replaces all registry credentials. Call before passing the state that they came with to {@link #follow}. */
    void logIn(Map<RegistryCredentialCache.Key, RegistryLogin> logins) {
        tools.logins().replace(logins);
    }

    /**
     * Returns the tasks that this state shuts down. Tasks already told to stop are
     * omitted because the managers wait for them, unless the node was disconnected: managers do not wait for a node
     * that is down.
     */
    private Map<TaskKey, TaskAssignment> unwanted(NodePicture picture, boolean wasAway) {
        var unwanted = new TreeMap<TaskKey, TaskAssignment>();
        picture.tasks().forEach((key, task) -> {
            if (task.desired().compareTo(Desired.SHUTDOWN) >= 0) {
                unwanted.put(key, task);
            }
        });
        var statuses = tools.reporter().statuses();
        runners.forEach((key, running) -> {
            var orders = running.runner().orders();
            var status = Optional.ofNullable(statuses.get(key));
            boolean ended = finished.contains(key)
                    || status.filter(known -> known.phase().terminal()).isPresent();
            if (ended || (orders.ends() && !wasAway)) {
                unwanted.remove(key);
            } else if (!picture.tasks().containsKey(key)) {
                unwanted.put(key, orders.assignment());
            }
        });
        return unwanted;
    }

    /** Records that this state has been applied to the node's DNS and load balancing. */
    void served(NodePicture picture) {
        tools.traffic().follow(picture);
    }

    /** Returns the networks of the latest desired state. */
    public List<NetworkAssignment> networks() {
        return tools.networks().all();
    }

    /** Creates the missing networks of the latest desired state. */
    public void ensureNetworks() throws RuntimeFailure {
        tools.networks().ensureAll();
    }

    /** {@code fresh} means that tasks unknown to the worker have never run on this node. */
    private void take(NodePicture picture, Map<TaskKey, Status> recorded, boolean confirmed, boolean fresh) {
        if (closed) {
            return;
        }
        tools.networks().want(picture.networks());
        tools.publications().want(picture);
        tools.namespaces().follow(picture);
        for (var task : picture.tasks().values()) {
            var running = runners.get(task.key());
            if (running == null) {
                start(task, Optional.ofNullable(recorded.get(task.key())), confirmed, fresh);
            } else {
                running.runner().follow(new Orders(task, confirmed, false));
            }
        }
        for (var entry : new TreeMap<>(runners).entrySet()) {
            if (!picture.tasks().containsKey(entry.getKey())) {
                leave(entry.getKey(), entry.getValue());
            }
        }
        leased = picture.tasks().values().stream()
                .anyMatch(task -> task.spec().pace().lease().isPresent());
        keeper.changed();
    }

    private void start(TaskAssignment task, Optional<Status> recorded, boolean confirmed, boolean fresh) {
        var key = task.key();
        var runner = new TaskRunner(tools, new Orders(task, confirmed, false), recorded, fresh, () -> removed(key));
        var thread = Thread.ofVirtual().name("task-" + key.task()).unstarted(runner);
        runners.put(key, new Running(runner, thread));
        byTask.put(key.task().value(), key);
        thread.start();
    }

    /** Handles a task that the managers have deleted. */
    private void leave(TaskKey key, Running running) {
        var runner = running.runner();
        runner.follow(new Orders(runner.orders().assignment(), true, true));
        tools.reporter().forget(key);
        if (finished.contains(key)) {
            drop(key);
        }
    }

    /** Called last on the runner's thread, after the container and files are removed. */
    private synchronized void removed(TaskKey key) {
        finished.add(key);
        tools.staleTasks().ended(key);
        var running = runners.get(key);
        if (running != null && running.runner().orders().gone()) {
            drop(key);
        }
        sweeper.sweepSoon();
    }

    private void drop(TaskKey key) {
        runners.remove(key);
        finished.remove(key);
        byTask.remove(key.task().value());
        tools.reporter().forget(key);
        tools.leases().forget(key);
    }

    private synchronized void look(String task) {
        Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .ifPresent(running -> running.runner().look());
    }

    private synchronized List<TaskRunner> runners() {
        return runners.values().stream().map(Running::runner).toList();
    }

    /** Sets the callback to run, on any thread, when a required network may have been removed. */
    void onNetworkLoss(Runnable callback) {
        signals.onNetworkLoss(callback);
    }

    private synchronized SortedSet<String> known() {
        return new TreeSet<>(byTask.keySet());
    }

    /** Returns the name of the task's container, if the task is in the desired state. */
    synchronized Optional<NamedContainer> container(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .map(running -> running.runner().orders().assignment())
                .map(assignment -> new NamedContainer(assignment.key(), Labels.containerName(assignment)));
    }

    /** The name under which work for this task counts against shared limits; empty text for an unknown task. */
    synchronized String stack(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .map(running ->
                        FairLimit.stackOf(running.runner().orders().assignment().spec()))
                .orElse("");
    }

    /** Returns the container names of all tasks, including containers not created yet. */
    synchronized List<NamedContainer> containers() {
        return runners.values().stream()
                .map(running -> running.runner().orders().assignment())
                .map(assignment -> new NamedContainer(assignment.key(), Labels.containerName(assignment)))
                .toList();
    }

    Processes processes() {
        return tools.processes();
    }

    /** A task and the current or future name of its container. */
    record NamedContainer(TaskKey task, String name) {}

    /** Whether the engine is reachable. */
    public boolean engineAnswers() {
        return watch.connected();
    }

    /** The number of tasks that are running on or assigned to the node. */
    public synchronized int tasks() {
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
            threads = runners.values().stream().map(Running::thread).toList();
        }
        watch.close();
        keeper.close();
        tools.staleTasks().close();
        Threads.end(threads, Limits.CLOSE_WAIT);
        tools.images().cancelAll();
        sweeper.close();
    }
}
