package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.task.Inbox.Instructions;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.retry.Backoff;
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
    private final TaskRunnerContext context;
    private final Runnable onRemoved;
    private final Inbox inbox;
    private final Preparation preparation;
    private final Backoff backoff;
    private final EngineOutage outage;
    private final ListeningPortCheck portCheck;
    private final StaleImageCheck staleImageCheck;
    private final TaskStatusTracker tracker;
    private final TaskContainer taskContainer;
    private final ContainerStart starter;
    private final StartQueue queue;
    private final TaskHooks hooks;
    private final TaskVolumes volumes;
    private final boolean newOnNode;
    private boolean adopted;
    /** How long to wait for a signal before checking again anyway. */
    private Optional<Duration> recheckDelay = Optional.empty();

    /** The number of engine failures in the current phase. */
    private int failures;

    private volatile boolean wakeOnNewDesiredState;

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
     * @param newOnNode whether the task has never been on this node
     * @param onRemoved called after the task's container is removed
     */
    public TaskRunner(
            TaskRunnerContext context,
            Instructions instructions,
            Optional<Status> recorded,
            boolean newOnNode,
            Runnable onRemoved) {
        this.key = instructions.assignment().key();
        this.context = context;
        this.onRemoved = onRemoved;
        this.newOnNode = newOnNode;
        this.inbox = new Inbox(instructions);
        this.preparation = new Preparation(context, inbox::signal);
        this.backoff = context.retry().backoff();
        this.outage = new EngineOutage(context.processes(), context.leases().clock(), newOnNode);
        this.portCheck = new ListeningPortCheck(context);
        this.staleImageCheck = new StaleImageCheck(context);
        this.taskContainer = new TaskContainer(context, recorded.flatMap(Status::container));
        this.starter = new ContainerStart(context, outage);
        this.hooks = new TaskHooks(context, inbox::signal);
        this.tracker = new TaskStatusTracker(context.clock(), this::report, recorded);
        this.queue = new StartQueue(context, inbox, tracker);
        this.volumes = new TaskVolumes(context, tracker);
    }

    /** Passes new instructions from the managers. May be called from any thread. */
    public void instruct(Instructions instructions) {
        inbox.put(instructions);
        if (wakeOnNewDesiredState) {
            inbox.signal();
        }
    }

    /** Triggers a check of the container. May be called from any thread. */
    public void checkSoon() {
        inbox.signal();
    }

    public TaskContainer container() {
        return taskContainer;
    }

    public Instructions instructions() {
        return inbox.instructions();
    }

    @Override
    public void run() {
        try {
            while (true) {
                var instructions = inbox.await(recheckDelay);
                recheckDelay = Optional.empty();
                try {
                    wakeOnNewDesiredState = false;
                    var before = tracker.phase();
                    var next = step(instructions);
                    if (tracker.phase().terminal()) {
                        context.staleTasks().ended(key);
                        context.contents().volumes().taskEnded(context, key);
                    }
                    resetFailureState(before);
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
                    recheckDelay = afterFailure(instructions, failure);
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping. The container keeps running.
        }
    }

    private Next step(Instructions instructions) throws RuntimeFailure, InterruptedException {
        var desired = instructions.assignment().desired();
        if (!adopted) {
            adopt(instructions);
        }
        if (instructions.deleted() || desired == Desired.REMOVE) {
            return remove(instructions);
        }
        if (tracker.phase().terminal()) {
            // `docker restart` ends the task and then starts its container again.
            taskContainer.stopIfRunning(inspect(instructions));
            hooks.cancel(instructions.assignment());
            return Next.SIGNAL;
        }
        if (desired == Desired.SHUTDOWN) {
            return shutDown(instructions.assignment());
        }
        return switch (tracker.phase()) {
            case NEW, ASSIGNED -> advance(Phase.ACCEPTED, "accepted");
            case ACCEPTED -> advance(Phase.PREPARING, "preparing");
            case PREPARING -> prepare(instructions);
            case READY -> stepReady(instructions);
            case STARTING, RUNNING -> watch(instructions);
            case COMPLETE, SHUTDOWN, FAILED, REJECTED, ORPHANED -> Next.SIGNAL;
        };
    }

    /** Adopts the container that an earlier run of the daemon created, and resumes the task from its current state. */
    private void adopt(Instructions instructions) throws RuntimeFailure {
        var found = newOnNode ? Optional.<ContainerState>empty() : inspect(instructions);
        adopted = true;
        var recorded = tracker.status();
        if (found.isPresent()) {
            if (found.get().condition() != Condition.CREATED) {
                volumes.recordUse(instructions.assignment());
                new ScopeCheck(context, instructions.assignment()).recordAdopted();
            }
            tracker.setStatus(
                    Statuses.adopted(recorded, found.get(), context.clock().instant()));
        } else if (!recorded.phase().terminal() && recorded.phase().compareTo(Phase.STARTING) >= 0) {
            reportContainerLost(instructions);
        } else {
            tracker.setStatus(recorded);
        }
    }

    /** A task never runs twice: a container that may have run is not recreated. */
    private void reportContainerLost(Instructions instructions) {
        tracker.setStatus(Statuses.removed(
                tracker.status(),
                instructions.assignment().desired(),
                context.clock().instant()));
    }

    private Next prepare(Instructions instructions) throws RuntimeFailure, InterruptedException {
        if (!instructions.confirmed() || waitsForVolume(instructions.assignment())) {
            return Next.SIGNAL;
        }
        wakeOnNewDesiredState = true;
        var scope = new ScopeCheck(context, instructions.assignment());
        scope.run();
        return switch (preparation.step(instructions.assignment(), queue)) {
            case Preparation.Progress.Waiting(var message)
            when message.equals(NamespaceOwners.WAIT_MESSAGE) -> awaitNamespaceOwners(instructions);
            case Preparation.Progress.Waiting(var message) -> {
                tracker.setMessage(message);
                yield Next.SIGNAL;
            }
            case Preparation.Progress.Done(var created) -> {
                scope.run();
                var container = context.runtime().inspect(created.container());
                // The engine returns warnings only on creation, so keep the earlier warnings for an existing
                // container.
                var before = created.warnings().isEmpty()
                        ? tracker.status()
                        : tracker.status().warning(created.warnings());
                var status = container
                        .map(state -> Statuses.withContainer(before, state))
                        .orElse(before);
                var phase = status.phase() == Phase.STARTING ? Phase.STARTING : Phase.READY;
                tracker.setStatus(status.moved(phase, context.clock().instant(), "prepared"));
                yield Next.AGAIN;
            }
        };
    }

    /**
     * A task that joins other tasks' namespaces becomes ready without a container, because its container can be created
     * only once those tasks run.
     */
    private Next awaitNamespaceOwners(Instructions instructions) {
        if (instructions.assignment().desired() == Desired.READY) {
            return tracker.phase() == Phase.PREPARING ? advance(Phase.READY, "prepared") : Next.SIGNAL;
        }
        tracker.setMessage(NamespaceOwners.WAIT_MESSAGE);
        // Poll, because the engine's events wake only the runner of the task that owns the namespace.
        recheckDelay = Optional.of(AgentLimits.NAMESPACE_POLL_INTERVAL);
        return Next.SIGNAL;
    }

    /** Polls, because a missing volume can reappear without an event, for example when its disk is mounted late. */
    private boolean waitsForVolume(TaskAssignment task) throws RuntimeFailure {
        boolean mustWait = volumes.mustWait(task);
        if (mustWait) {
            recheckDelay = Optional.of(AgentLimits.VOLUME_POLL_INTERVAL);
        }
        return mustWait;
    }

    /**
     * Handles the {@code READY} phase. The created container may wait in this phase for a long time, during which a
     * prune may remove it or an operator may start it.
     */
    private Next stepReady(Instructions instructions) throws RuntimeFailure, InterruptedException {
        var found = inspect(instructions);
        if (found.isPresent() && found.get().condition() != Condition.CREATED) {
            taskContainer.stopIfRunning(found);
            context.runtime().remove(found.get().container());
            return Next.AGAIN;
        }
        if (instructions.assignment().desired() == Desired.READY) {
            return Next.SIGNAL;
        }
        return found.isEmpty() ? prepare(instructions) : advance(Phase.STARTING, StartQueue.WAITING_FOR_ENGINE);
    }

    private Next watch(Instructions instructions) throws RuntimeFailure, InterruptedException {
        var found = inspect(instructions);
        if (found.isEmpty() && starter.neverRan()) {
            return prepare(instructions);
        }
        if (found.isEmpty()) {
            reportContainerLost(instructions);
            return Next.SIGNAL;
        }
        var container = found.get();
        return switch (container.condition()) {
            case CREATED -> instructions.confirmed() ? start(instructions.assignment(), container) : Next.SIGNAL;
            case RUNNING -> {
                context.contents().volumes().markRunning(instructions.assignment());
                staleImageCheck.check(instructions.assignment(), container, tracker);
                OutdatedSocketCheck.check(
                        context.sockets(), instructions.assignment().spec(), container, tracker);
                yield watchRunning(instructions.assignment(), container);
            }
            case EXITED, DEAD -> {
                tracker.setStatus(taskContainer.exitStatus(key, tracker.status(), container));
                yield Next.SIGNAL;
            }
        };
    }

    private Next start(TaskAssignment task, ContainerState container) throws RuntimeFailure, InterruptedException {
        if (!queue.awaitNetwork(task)) {
            return Next.SIGNAL;
        }
        // Check again: if a volume disappeared after the first check, creating the container has recreated it empty.
        if (waitsForVolume(task)) {
            return Next.SIGNAL;
        }
        var waitReason = starter.waitReason(task);
        if (waitReason.isEmpty()) {
            waitReason = fillVolumes(task);
        }
        if (waitReason.isEmpty()) {
            waitReason = hooks.beforeStart(task, container);
        }
        if (waitReason.isPresent()) {
            tracker.setMessage(waitReason.get());
            return Next.SIGNAL;
        }
        volumes.recordUse(task);
        starter.run(task, container, queue);
        return Next.AGAIN;
    }

    /** Writes the project's files to the task's volumes, or returns the reason to wait. */
    private Optional<String> fillVolumes(TaskAssignment task) throws RuntimeFailure {
        if (!ProjectVolumes.hasReceivedArchives(context, task)) {
            wakeOnNewDesiredState = true;
            return Optional.of("waiting for the project's files");
        }
        context.contents().volumes().beforeStart(context, task).forEach(warning -> tracker.setWarning(warning, true));
        return Optional.empty();
    }

    private Next watchRunning(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        var lostNetwork = taskContainer.lostNetwork(task, container);
        if (lostNetwork.isPresent()) {
            int code = taskContainer.stop(task, container);
            tracker.setStatus(Statuses.disconnected(
                    tracker.status(), code, lostNetwork.get(), context.clock().instant()));
            return Next.SIGNAL;
        }
        taskContainer.unpauseAfterTimeout(container);
        if (tracker.phase() == Phase.STARTING) {
            switch (hooks.afterStart(task, container)) {
                case TaskHooks.PostStart.Succeeded _ -> {}
                case TaskHooks.PostStart.Running _ -> {
                    tracker.setMessage("running post_start hooks");
                    return Next.SIGNAL;
                }
                case TaskHooks.PostStart.Failed(var error) -> {
                    int code = taskContainer.stop(task, container);
                    var status = Statuses.withContainer(tracker.status(), container);
                    tracker.setStatus(Statuses.failed(status, context.clock().instant(), error, Optional.of(code)));
                    return Next.SIGNAL;
                }
            }
        }
        var next = watchHealth(task, container);
        if (tracker.phase() == Phase.STARTING) {
            tracker.setMessage(Status.PROCESS_STARTED);
        }
        return next;
    }

    private Next watchHealth(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        return switch (container.paused() ? ContainerState.Health.SUSPENDED : container.health()) {
            case NONE -> checkPorts(task, container);
            case HEALTHY -> {
                markRunning(container);
                if (tracker.status().unhealthy()) {
                    tracker.setError(Optional.empty());
                }
                yield Next.SIGNAL;
            }
            case STARTING -> Next.SIGNAL;
            case SUSPENDED -> {
                recheckDelay = Optional.of(AgentLimits.PAUSE_POLL_INTERVAL);
                yield Next.SIGNAL;
            }
            case UNHEALTHY -> {
                if (!ProjectLifecycle.stopsUnhealthy(task.spec(), tracker.phase() == Phase.RUNNING)) {
                    yield keepUnhealthyContainerRunning(container);
                }
                int code = taskContainer.stop(task, container);
                var status = Statuses.withContainer(tracker.status(), container);
                tracker.setStatus(Statuses.unhealthy(
                        status, code, container.lastProbe(), context.clock().instant()));
                yield Next.SIGNAL;
            }
        };
    }

    /** Reports only the first failed health check's output, because every report is a write to the cluster state. */
    private Next keepUnhealthyContainerRunning(ContainerState container) {
        if (tracker.isBlocked()) {
            return Next.AGAIN; // Repeat the step first: clearing the engine failure would erase an error set now.
        }
        if (!tracker.status().unhealthy()) {
            tracker.setError(Optional.of(Statuses.failingHealthCheckError(container.lastProbe())));
        }
        return Next.SIGNAL;
    }

    private Next checkPorts(TaskAssignment task, ContainerState container) {
        failures = 0; // This step is polled often, so occasional failures must not add up to the limit.
        if (tracker.isBlocked()) {
            return Next
                    .AGAIN; // The engine failure is cleared after this step. Check again, because the earlier error may
            // still
            // apply.
        }
        if (tracker.phase() == Phase.STARTING || tracker.status().error().isPresent()) {
            wakeOnNewDesiredState = true; // An update may correct the service's ports.
            var result = portCheck.check(task, container);
            wakeOnNewDesiredState = result.problem().isPresent();
            if (result.ready()) {
                markRunning(container);
            }
            if (result.isListening() || result.problem().isPresent()) {
                tracker.setError(result.problem());
            }
            recheckDelay = result.recheckDelay();
        }
        return Next.SIGNAL;
    }

    private void markRunning(ContainerState container) {
        if (tracker.phase() == Phase.STARTING) {
            tracker.setStatus(Statuses.running(
                    Statuses.withContainer(tracker.status(), container),
                    context.clock().instant()));
        }
    }

    private Next shutDown(TaskAssignment task) throws RuntimeFailure, InterruptedException {
        hooks.cancel(task);
        var container = inspect(inbox.instructions());
        if (container.isPresent() && container.get().condition() == Condition.RUNNING) {
            context.routing().awaitUnrouted(task);
            var preStop = hooks.beforeStop(task, container.get());
            preStop.warning().ifPresent(warning -> tracker.setWarning(warning, true));
            taskContainer.stopper().run(container.get(), preStop.grace());
            container = context.runtime().inspect(container.get().container());
        }
        var code =
                container.filter(state -> state.condition() == Condition.EXITED).map(ContainerState::exitCode);
        tracker.setStatus(
                Statuses.shutdown(tracker.status(), code, context.clock().instant()));
        return Next.SIGNAL;
    }

    private Next remove(Instructions instructions) throws RuntimeFailure, InterruptedException {
        if (!tracker.phase().terminal()) {
            shutDown(instructions.assignment());
        }
        var container = inspect(instructions);
        if (container.isPresent()) {
            context.runtime().remove(container.get().container());
        }
        hooks.cancel(instructions.assignment());
        context.files().remove(key.task().value());
        return Next.END;
    }

    private Optional<ContainerState> inspect(Instructions instructions) throws RuntimeFailure {
        var found = taskContainer.find(instructions.assignment());
        found.ifPresent(starter::recordState);
        outage.recordState(found);
        return found;
    }

    /** Returns the delay before the next attempt; empty if the failure ended the task. */
    private Optional<Duration> afterFailure(Instructions instructions, RuntimeFailure failure) {
        if (failure.kind() == Kind.UNSTOPPABLE) {
            taskContainer.stopper().report(instructions, tracker);
            return Optional.of(backoff.next());
        }
        boolean stopping =
                instructions.deleted() || instructions.assignment().desired().compareTo(Desired.SHUTDOWN) >= 0;
        boolean retryable =
                failure.kind() == Kind.BROKEN && ++failures < context.retry().maxAttempts();
        if (failure.unreachable() || stopping || retryable || tracker.phase().terminal()) {
            tracker.setBlocked(failure.text());
            if (failure.unreachable()) {
                reportOutage(stopping);
            }
            return Optional.of(backoff.next());
        }
        tracker.setStatus(
                Statuses.failed(tracker.status(), context.clock().instant(), failure.text(), Optional.empty()));
        return Optional.empty();
    }

    private void reportOutage(boolean stopping) {
        var outageStatus = outage.statusDuringOutage(
                tracker.status(), stopping, context.clock().instant());
        if (!outageStatus.equals(tracker.status())) {
            tracker.setStatus(outageStatus);
        }
        if (tracker.phase().terminal()) {
            context.staleTasks().ended(key);
        }
    }

    private void resetFailureState(Phase before) {
        backoff.reset();
        outage.engineResponded();
        taskContainer.stopper().reset();
        if (tracker.phase() != before) {
            failures = 0;
        }
        tracker.clearBlocked();
    }

    private Next advance(Phase phase, String message) {
        tracker.setStatus(tracker.status().moved(phase, context.clock().instant(), message));
        return Next.AGAIN;
    }

    private void report(Status status) {
        if (status.phase().terminal()) {
            context.images().release(key);
        }
        if (!inbox.instructions().deleted()) {
            context.reporter().report(key, status);
        }
    }
}
