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
import io.stackctl.node.agent.task.Logins;
import io.stackctl.node.agent.task.NetworkJoiner;
import io.stackctl.node.agent.task.Networks;
import io.stackctl.node.agent.task.NodeTools;
import io.stackctl.node.agent.task.OwnTraffic;
import io.stackctl.node.agent.task.PortProbe;
import io.stackctl.node.agent.task.Publications;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.task.StaleTaskBarrier;
import io.stackctl.node.agent.task.Sweeper;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Images;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.SecretFiles;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.spec.Immutable;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.NodePicture;
import io.stackctl.view.TaskAssignment;
import java.nio.file.Files;
import java.time.Duration;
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
import java.util.concurrent.Semaphore;

/**
 * Runs what the node's picture holds: one runner for each task of it, networks and files for them, and an end for what is
 * no longer in it. Containers outlive the worker; the next one finds them again.
 */
public final class Worker implements AutoCloseable {
    private final NodeTools tools;
    private final Sweeper sweeper;
    private final RunnerSignals signals;
    private final EngineWatch watch;
    private final LeaseKeeper keeper;
    private final Absence absence;
    /** Runners by task, also those that have done their last step while the picture still names the task. */
    private final Map<TaskKey, Running> runners = new TreeMap<>();
    /** Tasks whose runner has done its last step. */
    private final Set<TaskKey> finished = new HashSet<>();

    /** For events, which name tasks alone. */
    private final Map<String, TaskKey> byTask = new HashMap<>();

    private Revision newest = Revision.ZERO;
    /** Tasks of the picture with a lease. */
    private volatile boolean leased;

    private boolean started;
    private boolean closed;

    private record Running(TaskRunner runner, Thread thread) {}

    /** A worker on an engine; {@code files}, {@code reporter} and {@code leases} may be shared with an earlier one of this process. */
    public static Worker on(
            Owner owner,
            ContainerRuntime runtime,
            SecretFiles files,
            NetworkJoiner joiner,
            PortProbe ports,
            Reporter reporter,
            Leases leases,
            InstantSource clock) {
        return new Worker(new NodeTools(
                owner,
                runtime,
                new Images(runtime),
                files,
                new Networks(runtime, joiner),
                new Publications(ports),
                new Contents(),
                new Logins(),
                reporter,
                leases,
                new StaleTaskBarrier(AgentLimits.STALE_TASK_PATIENCE, () -> answers(runtime)),
                new OwnTraffic(),
                new KernelProcesses(),
                clock,
                NodeTools.Retry.USUAL,
                new Semaphore(AgentLimits.STARTS_IN_FLIGHT, true),
                Files::exists));
    }

    private static boolean answers(ContainerRuntime runtime) {
        try {
            runtime.describe();
            return true;
        } catch (RuntimeFailure failure) {
            return !failure.unreachable();
        }
    }

    Worker(NodeTools tools) {
        this.tools = tools;
        this.absence = new Absence(tools.leases()::now);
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

    /** Begins to hear what happens at the engine; once is enough. */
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
     * Takes up the tasks of a picture that was kept on disk: their containers are watched, ended ones reported. Nothing
     * is made, started or removed before {@link #follow} brings a picture of a manager. First of all, what has run beyond
     * its lease is stopped.
     */
    public void resume(NodePicture picture, Map<TaskKey, Status> recorded) {
        keeper.endOverdue(picture.tasks().values());
        served(picture);
        synchronized (this) {
            newest = picture.revision();
            take(picture, recorded, false, false);
        }
    }

    /** Whether tasks here run only as long as managers are heard of. */
    boolean leased() {
        return leased;
    }

    Leases leases() {
        return tools.leases();
    }

    public Absence absence() {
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
     * Does what the picture says from now on; returns at once.
     *
     * @param arrived contents that came with it; earlier ones are remembered while a task names them
     * @param complete the manager told everything, not only what changed; then whatever of ours the picture does not
     *     name is removed, unless the picture is older than one that was followed before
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
            // One that ended just now has said so before it was waited for.
            unwanted.keySet().forEach(task -> look(task.task().value()));
        }
        boolean sameNetworks = tools.networks().wants(picture.networks());
        take(picture, Immutable.emptyMap(), true, !first);
        if (picture.revision().compareTo(newest) > 0) {
            newest = picture.revision();
        }
        if (complete || !sameNetworks) {
            sweeper.sweepSoon();
        } else {
            sweeper.sweepLater();
        }
    }

    /** Takes these logins in the place of all earlier ones; before {@link #follow} of the picture that they came with. */
    void logIn(Map<Logins.Key, RegistryLogin> logins) {
        tools.logins().replace(logins);
    }

    /**
     * Tasks that are to end by this picture, with the time that they have for it. Those that were told so before are the
     * managers' to wait for, unless the node was away: managers do not wait for a lost one.
     */
    private Map<TaskKey, Duration> unwanted(NodePicture picture, boolean wasAway) {
        var unwanted = new TreeMap<TaskKey, Duration>();
        picture.tasks().forEach((key, task) -> {
            if (task.desired().compareTo(Desired.SHUTDOWN) >= 0) {
                unwanted.put(key, task.spec().container().stopGrace());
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
                unwanted.put(key, orders.assignment().spec().container().stopGrace());
            }
        });
        return unwanted;
    }

    /** The names and ports of this node follow that picture. */
    void served(NodePicture picture) {
        tools.traffic().follow(picture);
    }

    /** Makes the networks of the latest picture that are not there. */
    public void ensureNetworks() throws RuntimeFailure {
        tools.networks().ensureAll();
    }

    /** {@code fresh}: tasks that the worker does not know were never here. */
    private void take(NodePicture picture, Map<TaskKey, Status> recorded, boolean confirmed, boolean fresh) {
        if (closed) {
            return;
        }
        tools.networks().want(picture.networks());
        tools.publications().want(picture);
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

    /** Managers have forgotten the task. */
    private void leave(TaskKey key, Running running) {
        var runner = running.runner();
        runner.follow(new Orders(runner.orders().assignment(), true, true));
        tools.reporter().forget(key);
        if (finished.contains(key)) {
            drop(key);
        }
    }

    /** On the runner's thread, as its last act: container and files are gone. */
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

    /** Calls back, on some thread, when a network that the node needs may have been removed. */
    void onNetworkLoss(Runnable callback) {
        signals.onNetworkLoss(callback);
    }

    private synchronized SortedSet<String> known() {
        return new TreeSet<>(byTask.keySet());
    }

    /** The name of the task's container, when the task is in the picture. */
    synchronized Optional<NamedContainer> container(String task) {
        return Optional.ofNullable(byTask.get(task))
                .map(runners::get)
                .map(running -> running.runner().orders().assignment())
                .map(assignment -> new NamedContainer(assignment.key(), Labels.containerName(assignment)));
    }

    /** Those of all tasks that are here, or will be. */
    synchronized List<NamedContainer> containers() {
        return runners.values().stream()
                .map(running -> running.runner().orders().assignment())
                .map(assignment -> new NamedContainer(assignment.key(), Labels.containerName(assignment)))
                .toList();
    }

    Processes processes() {
        return tools.processes();
    }

    /** A task and the name that its container has or will have. */
    record NamedContainer(TaskKey task, String name) {}

    /** Whether the engine answers. */
    public boolean engineAnswers() {
        return watch.connected();
    }

    /** How many tasks the node runs or is to run. */
    public synchronized int tasks() {
        return runners.size();
    }

    /** Calls back, on some thread, when the engine begins or ceases to answer. */
    public void onEngineChange(Runnable callback) {
        watch.onChange(callback);
    }

    /** Ends the threads, so that a later worker of this process meets none of them; containers live on. */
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
        sweeper.close();
    }
}
