package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.task.Inbox.Orders;
import io.stackctl.node.agent.thread.RetryBackoff;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Optional;

/*
 * A runner compares the desired state, the task's phase and the container's state, takes one step, and waits until one
 * of them may have changed. A signal carries no data; an engine event only triggers another check. Lost, late and
 * duplicate events are therefore harmless, and a daemon or engine restart needs no special handling.
 * The phase only advances. It is set before its step is taken, so after a crash the recorded phase is never ahead of
 * the work done, and at most one step behind. Every step is idempotent.
 */

/** Drives one task from assignment to removal on a dedicated thread. */
public final class TaskRunner implements Runnable {
    private final TaskKey key;
    private final TaskRunnerContext tools;
    private final Runnable onRemoved;
    private final Inbox inbox;
    private final Preparation preparation;
    private final RetryBackoff pauses;
    private final EngineOutage outage;
    private final ListeningPortCheck listening;
    private final StaleImageCheck movedName;
    private final TaskStatusTracker tracker;
    private final TaskContainer own;
    private final ContainerStart start;
    private final StartQueue queue;
    private final TaskHooks hooks;
    private final TaskVolumes volumes;
    private boolean adopted;
    /** How long to wait for a signal before checking again anyway. */
    private Optional<Duration> pause = Optional.empty();

    /** The number of engine failures in the current phase. */
    private int failures;

    private volatile boolean waitsForPicture;

    /** What to wait for after a step. */
    private enum Next {
        AGAIN,
        SIGNAL,
        END
    }

    /**
     * Creates the runner for one task.
     *
     * @param recorded the task's last saved status
     * @param fresh whether the task has never been on this node
     * @param onRemoved called after the task's container is removed
     */
    public TaskRunner(
            TaskRunnerContext tools, Orders orders, Optional<Status> recorded, boolean fresh, Runnable onRemoved) {
        this.key = orders.assignment().key();
        this.tools = tools;
        this.onRemoved = onRemoved;
        this.inbox = new Inbox(orders);
        this.preparation = new Preparation(tools, inbox::signal);
        this.pauses = tools.retry().pauses();
        this.outage = new EngineOutage(tools.processes(), tools.leases().clock(), fresh);
        this.listening = new ListeningPortCheck(tools);
        this.movedName = new StaleImageCheck(tools);
        this.own = new TaskContainer(tools, recorded.flatMap(Status::container));
        this.start = new ContainerStart(tools, outage);
        this.hooks = new TaskHooks(tools, inbox::signal);
        this.tracker = new TaskStatusTracker(tools.clock(), this::report, recorded);
        this.queue = new StartQueue(tools.starts(), inbox, tracker);
        this.volumes = new TaskVolumes(tools, tracker);
    }

    /** Passes new orders from the managers. May be called from any thread. */
    public void follow(Orders orders) {
        inbox.put(orders);
        if (waitsForPicture) {
            inbox.signal();
        }
    }

    /** Triggers a check of the container. May be called from any thread. */
    public void look() {
        inbox.signal();
    }

    public TaskContainer container() {
        return own;
    }

    public Orders orders() {
        return inbox.orders();
    }

    @Override
    public void run() {
        try {
            while (true) {
                var orders = inbox.await(pause);
                pause = Optional.empty();
                try {
                    waitsForPicture = false;
                    var before = tracker.phase();
                    var next = step(orders);
                    if (tracker.phase().terminal()) {
                        tools.staleTasks().ended(key);
                        tools.contents().volumes().ended(tools, key);
                    }
                    recovered(before);
                    if (next == Next.END) {
                        onRemoved.run();
                        return;
                    }
                    if (next == Next.AGAIN) {
                        inbox.signal();
                    }
                } catch (RuntimeFailure failure) {
                    if (Thread.currentThread().isInterrupted()) {
                        return;
                    }
                    pause = afterFailure(orders, failure);
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping. The container keeps running.
        }
    }

    private Next step(Orders orders) throws RuntimeFailure, InterruptedException {
        var desired = orders.assignment().desired();
        if (!adopted) {
            adopt(orders);
        }
        if (orders.gone() || desired == Desired.REMOVE) {
            return remove(orders);
        }
        if (tracker.phase().terminal()) {
            // `docker restart` ends the task and then starts its container again.
            own.stopIfRunning(inspect(orders));
            hooks.cancel(orders.assignment());
            return Next.SIGNAL;
        }
        if (desired == Desired.SHUTDOWN) {
            return shutDown(orders.assignment());
        }
        return switch (tracker.phase()) {
            case NEW, ASSIGNED -> move(Phase.ACCEPTED, "accepted");
            case ACCEPTED -> move(Phase.PREPARING, "preparing");
            case PREPARING -> prepare(orders);
            case READY -> ready(orders);
            case STARTING, RUNNING -> watch(orders);
            case COMPLETE, SHUTDOWN, FAILED, REJECTED, ORPHANED -> Next.SIGNAL;
        };
    }

    /** Adopts the container that an earlier run of the daemon created, and resumes the task from its current state. */
    private void adopt(Orders orders) throws RuntimeFailure {
        var found = inspect(orders);
        adopted = true;
        var recorded = tracker.status();
        if (found.isPresent()) {
            if (found.get().condition() != Condition.CREATED) {
                volumes.remember(orders.assignment());
                new ScopeCheck(tools, orders.assignment()).adopted();
            }
            tracker.is(Statuses.adopted(recorded, found.get(), tools.clock().instant()));
        } else if (!recorded.phase().terminal() && recorded.phase().compareTo(Phase.STARTING) >= 0) {
            lost(orders);
        } else {
            tracker.is(recorded);
        }
    }

    /** A task never runs twice: a container that may have run is not recreated. */
    private void lost(Orders orders) {
        tracker.is(Statuses.removed(
                tracker.status(), orders.assignment().desired(), tools.clock().instant()));
    }

    private Next prepare(Orders orders) throws RuntimeFailure, InterruptedException {
        if (!orders.confirmed() || waitsForVolume(orders.assignment())) {
            return Next.SIGNAL;
        }
        waitsForPicture = true;
        var scope = new ScopeCheck(tools, orders.assignment());
        scope.run();
        return switch (preparation.step(orders.assignment(), queue)) {
            case Preparation.Progress.Waits(var message)
            when message.equals(NamespaceOwners.WAIT) -> awaitOwners(orders);
            case Preparation.Progress.Waits(var message) -> {
                tracker.says(message);
                yield Next.SIGNAL;
            }
            case Preparation.Progress.Made(var created) -> {
                scope.run();
                var container = tools.runtime().inspect(created.container());
                // The engine returns warnings only on creation, so keep the earlier warnings for an existing
                // container.
                var before = created.warnings().isEmpty()
                        ? tracker.status()
                        : tracker.status().warning(created.warnings());
                var status = container
                        .map(state -> Statuses.withContainer(before, state))
                        .orElse(before);
                var phase = status.phase() == Phase.STARTING ? Phase.STARTING : Phase.READY;
                tracker.is(status.moved(phase, tools.clock().instant(), "prepared"));
                yield Next.AGAIN;
            }
        };
    }

    /** A task that joins namespaces is ready without a container, which can be created only once their owners run. */
    private Next awaitOwners(Orders orders) {
        if (orders.assignment().desired() == Desired.READY) {
            return tracker.phase() == Phase.PREPARING ? move(Phase.READY, "prepared") : Next.SIGNAL;
        }
        tracker.says(NamespaceOwners.WAIT);
        // The engine's events wake only the owner's runner.
        pause = Optional.of(AgentLimits.NAMESPACE_POLL);
        return Next.SIGNAL;
    }

    /** Polls, because the volume can return without an event, as when its disk is mounted late. */
    private boolean waitsForVolume(TaskAssignment task) throws RuntimeFailure {
        boolean waits = volumes.holdBack(task);
        if (waits) {
            pause = Optional.of(AgentLimits.VOLUME_POLL);
        }
        return waits;
    }

    /** The container may wait here for a long time, during which a prune removes it or an operator starts it. */
    private Next ready(Orders orders) throws RuntimeFailure, InterruptedException {
        var found = inspect(orders);
        if (found.isPresent() && found.get().condition() != Condition.CREATED) {
            own.stopIfRunning(found);
            tools.runtime().remove(found.get().container());
            return Next.AGAIN;
        }
        if (orders.assignment().desired() == Desired.READY) {
            return Next.SIGNAL;
        }
        return found.isEmpty() ? prepare(orders) : move(Phase.STARTING, "starting");
    }

    private Next watch(Orders orders) throws RuntimeFailure, InterruptedException {
        var found = inspect(orders);
        if (found.isEmpty() && start.neverRan()) {
            return prepare(orders);
        }
        if (found.isEmpty()) {
            lost(orders);
            return Next.SIGNAL;
        }
        var container = found.get();
        return switch (container.condition()) {
            case CREATED -> orders.confirmed() ? start(orders.assignment(), container) : Next.SIGNAL;
            case RUNNING -> {
                tools.contents().volumes().runs(orders.assignment());
                movedName.look(orders.assignment(), container, tracker);
                OutdatedSocketCheck.look(tools.sockets(), orders.assignment().spec(), container, tracker);
                yield watchRunning(orders.assignment(), container);
            }
            case EXITED, DEAD -> {
                tracker.is(own.exited(key, tracker.status(), container));
                yield Next.SIGNAL;
            }
        };
    }

    private Next start(TaskAssignment task, ContainerState container) throws RuntimeFailure, InterruptedException {
        // Creating the container has recreated a volume that disappeared after the first check.
        if (waitsForVolume(task)) {
            return Next.SIGNAL;
        }
        var obstacle = start.obstacle(task);
        if (obstacle.isEmpty()) {
            obstacle = fillVolumes(task);
        }
        if (obstacle.isEmpty()) {
            obstacle = hooks.beforeStart(task, container);
        }
        if (obstacle.isPresent()) {
            tracker.says(obstacle.get());
            return Next.SIGNAL;
        }
        volumes.remember(task);
        start.run(task, container, queue);
        return Next.AGAIN;
    }

    /** Writes the project's files to the task's volumes, or returns what that waits for. */
    private Optional<String> fillVolumes(TaskAssignment task) throws RuntimeFailure {
        if (!ProjectVolumes.hasContents(tools, task)) {
            waitsForPicture = true;
            return Optional.of("waiting for the project's files");
        }
        tools.contents().volumes().beforeStart(tools, task).forEach(warning -> tracker.warns(warning, true));
        return Optional.empty();
    }

    private Next watchRunning(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        var lostNetwork = own.lostNetwork(task, container);
        if (lostNetwork.isPresent()) {
            int code = own.stop(task, container);
            tracker.is(Statuses.disconnected(
                    tracker.status(), code, lostNetwork.get(), tools.clock().instant()));
            return Next.SIGNAL;
        }
        own.limitPause(container);
        if (tracker.phase() == Phase.STARTING) {
            switch (hooks.afterStart(task, container)) {
                case TaskHooks.PostStart.Succeeded _ -> {}
                case TaskHooks.PostStart.Running _ -> {
                    tracker.says("running post_start hooks");
                    return Next.SIGNAL;
                }
                case TaskHooks.PostStart.Failed(var error) -> {
                    int code = own.stop(task, container);
                    var status = Statuses.withContainer(tracker.status(), container);
                    tracker.is(Statuses.failed(status, tools.clock().instant(), error, Optional.of(code)));
                    return Next.SIGNAL;
                }
            }
        }
        return switch (container.paused() ? ContainerState.Health.SUSPENDED : container.health()) {
            case NONE -> listen(task, container);
            case HEALTHY -> {
                runs(container);
                if (tracker.status().unhealthy()) {
                    tracker.complains(Optional.empty());
                }
                yield Next.SIGNAL;
            }
            case STARTING -> Next.SIGNAL;
            case SUSPENDED -> {
                pause = Optional.of(AgentLimits.PAUSE_POLL);
                yield Next.SIGNAL;
            }
            case UNHEALTHY -> {
                if (!ProjectLifecycle.stopsUnhealthy(task.spec(), tracker.phase() == Phase.RUNNING)) {
                    yield keepUnhealthy(container);
                }
                int code = own.stop(task, container);
                var status = Statuses.withContainer(tracker.status(), container);
                tracker.is(Statuses.unhealthy(
                        status, code, container.lastProbe(), tools.clock().instant()));
                yield Next.SIGNAL;
            }
        };
    }

    /** Reports only the first output, because every report is a write to the cluster state. */
    private Next keepUnhealthy(ContainerState container) {
        if (tracker.isHindered()) {
            return Next.AGAIN; // This step clears the engine failure, and with it any error that is set now.
        }
        if (!tracker.status().unhealthy()) {
            tracker.complains(Optional.of(Statuses.failingCheck(container.lastProbe())));
        }
        return Next.SIGNAL;
    }

    private Next listen(TaskAssignment task, ContainerState container) {
        failures = 0; // This step is polled often, so occasional failures must not add up to the limit.
        if (tracker.isHindered()) {
            return Next.AGAIN; // This step clears the engine failure. Check again, because the earlier error may still
            // apply.
        }
        if (tracker.phase() == Phase.STARTING || tracker.status().error().isPresent()) {
            waitsForPicture = true; // An update may correct the service's ports.
            var answer = listening.ask(task, container);
            waitsForPicture = answer.complaint().isPresent();
            if (answer.ready()) {
                runs(container);
            }
            if (answer.listens() || answer.complaint().isPresent()) {
                tracker.complains(answer.complaint());
            }
            pause = answer.again();
        }
        return Next.SIGNAL;
    }

    private void runs(ContainerState container) {
        if (tracker.phase() == Phase.STARTING) {
            tracker.is(Statuses.running(
                    Statuses.withContainer(tracker.status(), container),
                    tools.clock().instant()));
        }
    }

    private Next shutDown(TaskAssignment task) throws RuntimeFailure, InterruptedException {
        hooks.cancel(task);
        var container = inspect(inbox.orders());
        if (container.isPresent() && container.get().condition() == Condition.RUNNING) {
            tools.traffic().awaitNone(task);
            var preStop = hooks.beforeStop(task, container.get());
            preStop.warning().ifPresent(warning -> tracker.warns(warning, true));
            own.stopper().run(container.get(), preStop.grace());
            container = tools.runtime().inspect(container.get().container());
        }
        var code =
                container.filter(state -> state.condition() == Condition.EXITED).map(ContainerState::exitCode);
        tracker.is(Statuses.onRequest(tracker.status(), code, tools.clock().instant()));
        return Next.SIGNAL;
    }

    private Next remove(Orders orders) throws RuntimeFailure, InterruptedException {
        if (!tracker.phase().terminal()) {
            shutDown(orders.assignment());
        }
        var container = inspect(orders);
        if (container.isPresent()) {
            tools.runtime().remove(container.get().container());
        }
        hooks.cancel(orders.assignment());
        tools.files().remove(key.task().value());
        return Next.END;
    }

    private Optional<ContainerState> inspect(Orders orders) throws RuntimeFailure {
        var found = own.find(orders.assignment());
        found.ifPresent(start::observed);
        outage.told(found);
        return found;
    }

    /** Returns the delay before the next attempt; empty if the failure ended the task. */
    private Optional<Duration> afterFailure(Orders orders, RuntimeFailure failure) {
        if (failure.kind() == Kind.UNSTOPPABLE) {
            own.stopper().report(orders, tracker);
            return Optional.of(pauses.next());
        }
        boolean ending = orders.gone() || orders.assignment().desired().compareTo(Desired.SHUTDOWN) >= 0;
        boolean mayPass =
                failure.kind() == Kind.BROKEN && ++failures < tools.retry().tries();
        if (failure.unreachable() || ending || mayPass || tracker.phase().terminal()) {
            tracker.hindered(failure.text());
            if (failure.unreachable()) {
                followOutage(ending);
            }
            return Optional.of(pauses.next());
        }
        tracker.is(Statuses.failed(tracker.status(), tools.clock().instant(), failure.text(), Optional.empty()));
        return Optional.empty();
    }

    private void followOutage(boolean ending) {
        var judged = outage.judged(tracker.status(), ending, tools.clock().instant());
        if (!judged.equals(tracker.status())) {
            tracker.is(judged);
        }
        if (tracker.phase().terminal()) {
            tools.staleTasks().ended(key);
        }
    }

    private void recovered(Phase before) {
        pauses.reset();
        outage.answered();
        own.stopper().reset();
        if (tracker.phase() != before) {
            failures = 0;
        }
        tracker.recovered();
    }

    private Next move(Phase phase, String message) {
        tracker.is(tracker.status().moved(phase, tools.clock().instant(), message));
        return Next.AGAIN;
    }

    private void report(Status status) {
        if (status.phase().terminal()) {
            tools.images().release(key);
        }
        if (!inbox.orders().gone()) {
            tools.reporter().report(key, status);
        }
    }
}
