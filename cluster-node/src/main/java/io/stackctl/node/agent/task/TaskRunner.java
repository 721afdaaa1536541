package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.node.agent.stream.RunStream;
import io.stackctl.node.agent.task.Inbox.Instructions;
import io.stackctl.node.docker.ContainerRuntime.Created;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.LastRun;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.time.Instant;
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
    /** A missing volume can reappear without an event, for example when its disk is mounted late. */
    private static final NextStep POLL_FOR_VOLUME = NextStep.onSignalOrAfter(AgentLimits.VOLUME_POLL_INTERVAL);

    private final TaskKey key;
    private final TaskRunnerContext context;
    private final Runnable onRemoved;
    private final Inbox inbox;
    private final Preparation preparation;
    private final EngineRetries retries;
    private final EngineOutage outage;
    private final RunningContainerCheck runningCheck;
    private final TaskStatusTracker tracker;
    private final TaskContainer taskContainer;
    private final ContainerStart starter;
    private final Optional<AttachedStart> attached;
    private final StartQueue queue;
    private final TaskHooks hooks;
    private final TaskVolumes volumes;
    private final ForeignWriterWatch foreignWriters;
    private final AnonymousStorage anonymous;
    private final StorageWatch storage;
    private final ManualStop manualStop;
    private final NamespaceRejoin rejoin;
    private final TraefikRoute traefikRoute = new TraefikRoute();
    private final boolean newOnNode;
    private boolean adopted;
    private volatile boolean mayBeRunning;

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
        this.mayBeRunning = !newOnNode;
        this.inbox = new Inbox(instructions);
        this.anonymous = new AnonymousStorage(context);
        this.preparation = new Preparation(context, anonymous, inbox::signal);
        this.outage = new EngineOutage(context.processes(), context.leases().clock(), newOnNode);
        this.manualStop = new ManualStop(context.files().stopRecord(key.task().value()));
        this.taskContainer = new TaskContainer(context, recorded.flatMap(Status::container), manualStop);
        this.starter = new ContainerStart(context, outage);
        this.attached = AttachedStart.of(context, instructions.assignment(), inbox::signal);
        this.hooks = new TaskHooks(context, inbox::signal);
        this.tracker = new TaskStatusTracker(context.clock(), this::report, recorded);
        this.rejoin = new NamespaceRejoin(context, tracker, starter, taskContainer.stopper(), manualStop);
        this.queue = new StartQueue(context, inbox, tracker);
        this.volumes = new TaskVolumes(context, tracker);
        this.foreignWriters = new ForeignWriterWatch(tracker);
        this.storage = new StorageWatch(context, anonymous);
        this.retries = new EngineRetries(context, tracker, taskContainer.stopper(), outage);
        this.runningCheck = new RunningContainerCheck(context, inbox, tracker, taskContainer, hooks, retries);
    }

    /** Passes new instructions from the managers. May be called from any thread. */
    public void instruct(Instructions instructions) {
        inbox.put(instructions);
    }

    /** Triggers a check of the container. May be called from any thread. */
    public void checkSoon() {
        inbox.signal();
    }

    /** May be called from any thread. */
    public void setHostState(HostState state) {
        inbox.setHostState(state);
    }

    public boolean mayBeRunning() {
        return mayBeRunning;
    }

    public TraefikRoute traefikRoute() {
        return traefikRoute;
    }

    /** Whether the task still runs, but only to finish its connections. */
    public boolean isDraining() {
        TaskAssignment task = instructions().assignment();
        return task.desired() == Desired.RUNNING && context.proxies().hasLeftRotation(task);
    }

    public ManualStop manualStop() {
        return manualStop;
    }

    /** Waits briefly until this node no longer holds published ports for the stopped task. May be called from any thread. */
    public void awaitPortsReleased() throws InterruptedException {
        context.routing().awaitPortsReleased(instructions().assignment());
    }

    public TaskContainer container() {
        return taskContainer;
    }

    /** Present if the task belongs to an attached {@code stackctl run}. */
    public Optional<RunStream> runStream() {
        return attached.map(AttachedStart::stream);
    }

    public Instructions instructions() {
        return inbox.instructions();
    }

    @Override
    public void run() {
        try {
            runUntilRemoved();
        } catch (InterruptedException _) {
            // The daemon is stopping. The container keeps running.
        } finally {
            storage.close();
        }
    }

    private void runUntilRemoved() throws InterruptedException {
        Optional<Duration> timeout = Optional.empty();
        while (true) {
            switch (attemptStep(awaitStep(timeout))) {
                case NextStep.Now _ -> inbox.signal();
                case NextStep.OnSignal next -> timeout = next.timeout();
                case NextStep.Never _ -> {
                    onRemoved.run();
                    return;
                }
            }
        }
    }

    /** Looks for new data and for foreign writers while it waits, because no event about them reaches this runner. */
    private Instructions awaitStep(Optional<Duration> timeout) throws InterruptedException {
        Optional<Duration> left = timeout;
        while (pollStorage()) {
            Duration interval = storage.interval().orElse(ForeignWriterWatch.INTERVAL);
            if (left.filter(time -> time.compareTo(interval) <= 0).isPresent() || inbox.awaitSignal(interval)) {
                break;
            }
            left = left.map(time -> time.minus(interval));
        }
        return inbox.await(left);
    }

    /** Returns whether there is anything to watch. */
    private boolean pollStorage() {
        if (storage.poll()) {
            report(tracker.status());
        }
        return pollForeignWriters() || storage.interval().isPresent();
    }

    private boolean pollForeignWriters() {
        return foreignWriters.poll(
                inbox.instructions().assignment(),
                context.runtime().volumes(),
                context.leases().clock().uptime());
    }

    private NextStep attemptStep(Instructions instructions) throws InterruptedException {
        inbox.setWakeOnEveryDesiredState(false);
        Phase before = tracker.phase();
        try {
            NextStep next = step(instructions);
            if (tracker.phase().terminal()) {
                context.staleTasks().ended(key);
                context.contents().volumes().taskEnded(context, key);
            }
            if (tracker.phase() != before) {
                retries.resetFailedAttempts();
            }
            retries.recordSuccess();
            return next;
        } catch (RuntimeFailure failure) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedException(failure.text());
            }
            return new NextStep.OnSignal(retries.recordFailure(instructions, failure));
        }
    }

    private NextStep step(Instructions instructions) throws RuntimeFailure, InterruptedException {
        Optional<ContainerState> unchanged = runningCheck.takeUnchangedState();
        if (unchanged.isPresent()) {
            return runningCheck.run(instructions.assignment(), unchanged.get());
        }
        Desired desired = instructions.assignment().desired();
        if (!adopted) {
            adopt(instructions);
        }
        // The managers keep the task of a stopped project for the sake of its container.
        if (instructions.deleted()
                || (desired == Desired.REMOVE
                        && !ProjectLifecycle.keepsContainers(
                                instructions.assignment().spec()))) {
            return remove(instructions);
        }
        if (tracker.phase().terminal()) {
            // `docker restart` ends the task and then starts its container again.
            taskContainer.stopIfRunning(inspect(instructions));
            hooks.cancel(instructions.assignment());
            return NextStep.ON_SIGNAL;
        }
        if (desired.compareTo(Desired.SHUTDOWN) >= 0) {
            return shutDown(instructions.assignment());
        }
        if (inbox.hostState() == HostState.STOPPING_TASKS) {
            return interrupt(instructions.assignment());
        }
        if (inbox.hostState() == HostState.SHUTTING_DOWN && !tracker.phase().started()) {
            return NextStep.ON_SIGNAL;
        }
        return switch (tracker.phase()) {
            case NEW, ASSIGNED -> advance(Phase.ACCEPTED, TaskActivity.routine("accepted"));
            case ACCEPTED -> advance(Phase.PREPARING, TaskActivity.routine("preparing"));
            case PREPARING -> prepare(instructions);
            case READY -> stepReady(instructions);
            case STARTING, RUNNING -> watch(instructions);
            case COMPLETE, SHUTDOWN, FAILED, REJECTED, ORPHANED -> NextStep.ON_SIGNAL;
        };
    }

    /** Adopts the container that an earlier run of the daemon created, and resumes the task from its current state. */
    private void adopt(Instructions instructions) throws RuntimeFailure {
        Optional<ContainerState> found = newOnNode ? Optional.empty() : inspect(instructions);
        Status recorded = tracker.status();
        if (found.isPresent()) {
            if (wasStarted(found.get())) {
                volumes.recordUse(instructions.assignment());
                new ScopeCheck(context, instructions.assignment()).recordAdopted();
            }
            tracker.setStatus(Statuses.adopted(recorded, found.get(), now()));
        } else if (recorded.phase() == Phase.STARTING || recorded.phase() == Phase.RUNNING) {
            reportContainerLost(instructions);
        } else {
            tracker.setStatus(recorded);
        }
        adopted = true;
    }

    /** A task never runs twice: a container that may have run is not recreated. */
    private void reportContainerLost(Instructions instructions) throws RuntimeFailure {
        tracker.setStatus(taskContainer.lostStatus(instructions.assignment(), tracker.status()));
    }

    private NextStep prepare(Instructions instructions) throws RuntimeFailure, InterruptedException {
        TaskAssignment task = instructions.assignment();
        if (!instructions.confirmed()) {
            return NextStep.ON_SIGNAL;
        }
        if (volumes.mustWait(task)) {
            return POLL_FOR_VOLUME;
        }
        inbox.setWakeOnEveryDesiredState(true);
        var scope = new ScopeCheck(context, task);
        scope.run();
        return switch (preparation.step(task, queue)) {
            case Preparation.Progress.WaitingForTasks(String message) -> awaitOtherTasks(instructions, message);
            case Preparation.Progress.Waiting(String message) -> waitWithMessage(message);
            case Preparation.Progress.Done(Created created) -> {
                scope.run();
                starter.markPrepared();
                reportPrepared(created, taskContainer.requireUsable(task, created.container()));
                yield NextStep.NOW;
            }
        };
    }

    private void reportPrepared(Created created, ContainerState container) {
        Status status = tracker.status();
        // The engine returns warnings only on creation, so an existing container keeps its earlier warnings.
        if (!created.warnings().isEmpty()) {
            status = status.withTypedWarnings(
                    created.warnings().stream().map(TaskWarning::other).toList());
        }
        status = Statuses.withContainer(status, container);
        Phase phase = status.phase() == Phase.STARTING ? Phase.STARTING : Phase.READY;
        tracker.setStatus(status.withPhase(phase, now(), TaskActivity.routine("prepared")));
    }

    /** A task that joins other tasks' namespaces, or starts its predecessor's container, becomes ready without a container. */
    private NextStep awaitOtherTasks(Instructions instructions, String message) {
        if (instructions.assignment().desired() == Desired.READY) {
            return tracker.phase() == Phase.PREPARING
                    ? advance(Phase.READY, TaskActivity.routine("prepared"))
                    : NextStep.ON_SIGNAL;
        }
        tracker.setWaiting(message);
        // Poll, because the engine's events do not tell when another task's runner has finished its step.
        return NextStep.onSignalOrAfter(AgentLimits.NAMESPACE_POLL_INTERVAL);
    }

    /**
     * Handles the {@code READY} phase. The created container may wait in this phase for a long time, during which a
     * prune may remove it or an operator may start it.
     */
    private NextStep stepReady(Instructions instructions) throws RuntimeFailure, InterruptedException {
        Optional<ContainerState> found = inspect(instructions);
        if (found.isPresent()
                && wasStarted(found.get())
                && instructions.assignment().origin().isEmpty()) {
            taskContainer.stopIfRunning(found);
            context.runtime().remove(found.get().container());
            return NextStep.NOW;
        }
        if (instructions.assignment().desired() == Desired.READY) {
            return NextStep.ON_SIGNAL;
        }
        if (found.isEmpty()) {
            return prepare(instructions);
        }
        return advance(Phase.STARTING, TaskActivity.waiting(StartQueue.WAITING_FOR_ENGINE));
    }

    private NextStep watch(Instructions instructions) throws RuntimeFailure, InterruptedException {
        Optional<ContainerState> found = inspect(instructions);
        if (starter.neverRan() && (found.isEmpty() || starter.needsPreparation(instructions.assignment()))) {
            return prepare(instructions);
        }
        if (found.isEmpty()) {
            reportContainerLost(instructions);
            return NextStep.ON_SIGNAL;
        }
        ContainerState container = found.get();
        return switch (container.condition()) {
            case CREATED -> instructions.confirmed() ? start(instructions.assignment(), container) : NextStep.ON_SIGNAL;
            case RUNNING -> {
                if (attached.isPresent()) {
                    attached.get().checkRunning(instructions.assignment(), container);
                }
                if (rejoin.stopIfStranded(instructions.assignment(), container)) {
                    yield NextStep.NOW;
                }
                if (ProjectLifecycle.applies(instructions.assignment().spec())) {
                    manualStop.forget();
                }
                NextStep next = runningCheck.run(instructions.assignment(), container);
                ContainerHandover.advice(context, instructions.assignment())
                        .ifPresent(advice -> tracker.setWarning(
                                "a task has not become healthy; " + advice,
                                tracker.phase() == Phase.STARTING
                                        && tracker.status().unhealthy()));
                yield next;
            }
            case EXITED, DEAD -> handleExit(instructions.assignment(), container);
        };
    }

    private NextStep handleExit(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        Status ended = taskContainer.exitStatus(task, tracker.status(), container, inbox.hostState());
        boolean mayBeManual = ProjectLifecycle.applies(task.spec())
                && SlotHealth.isLongRunning(task.spec())
                && ended.phase() != Phase.ORPHANED
                && container.condition() == Condition.EXITED
                && !taskContainer.wasStoppedByAgent();
        Optional<NextStep> rejoining = mayBeManual ? rejoin.resume(task, container) : Optional.empty();
        if (rejoining.isPresent()) {
            return rejoining.get();
        }
        Optional<LastRun> run = mayBeManual ? context.runtime().lastRun(container.container()) : Optional.empty();
        if (endedAs(run, LastRun.Ending.NOT_ENDED)) {
            return NextStep.onSignalOrAfter(ManualStop.EVENT_DELAY);
        }
        Optional<String> caller = run.flatMap(manualStop::stoppedBy);
        if (caller.isPresent()) {
            if (!tracker.status().hasError(TaskError.Stopped.class)) {
                tracker.setStatus(Statuses.stoppedBy(tracker.status(), caller.get(), now()));
            }
            return tracker.isBlocked() ? NextStep.NOW : NextStep.ON_SIGNAL;
        }
        if (endedAs(run, LastRun.Ending.SIGNALED) && manualStop.awaitsEvent()) {
            return NextStep.onSignalOrAfter(ManualStop.EVENT_DELAY);
        }
        Optional<NextStep> killedWithOwner = mayBeManual ? rejoin.afterKill(task, container) : Optional.empty();
        if (killedWithOwner.isPresent()) {
            return killedWithOwner.get();
        }
        tracker.setStatus(ended);
        return NextStep.ON_SIGNAL;
    }

    private static boolean endedAs(Optional<LastRun> run, LastRun.Ending ending) {
        return run.filter(last -> last.ending() == ending).isPresent();
    }

    private NextStep start(TaskAssignment task, ContainerState container) throws RuntimeFailure, InterruptedException {
        if (!queue.awaitNetwork(task)) {
            return NextStep.ON_SIGNAL;
        }
        // Check again: if a volume disappeared after the first check, creating the container has recreated it empty.
        if (volumes.mustWait(task)) {
            return POLL_FOR_VOLUME;
        }
        Optional<String> startWait = starter.waitReason(task);
        if (startWait.isPresent()) {
            return waitWithMessage(startWait.get());
        }
        if (!ProjectVolumes.hasReceivedArchives(context, task)) {
            inbox.setWakeOnEveryDesiredState(true);
            return waitWithMessage("waiting for the project's files");
        }
        Optional<String> inUse = anonymous.pathInUse(task, container);
        inUse = inUse.isPresent() ? inUse : context.contents().volumes().pathInUse(context, task);
        if (inUse.isPresent()) {
            // The managers withdraw this task once the other one has reported its data.
            context.volumes().suspectWrites();
            tracker.setWaiting("waiting for the previous task, which still uses the data at " + inUse.get());
            return POLL_FOR_VOLUME;
        }
        if (!anonymous.beforeStart(task, container)) {
            context.runtime().remove(container.container());
            return NextStep.NOW;
        }
        volumes.warnOfOtherWriters(task);
        writeProjectFiles(task);
        storage.beforeStart();
        Optional<String> hookWait = hooks.beforeStart(task, container);
        if (hookWait.isPresent()) {
            return waitWithMessage(hookWait.get());
        }
        Optional<Duration> clientWait = attached.isPresent() ? attached.get().remainingWait() : Optional.empty();
        if (clientWait.isPresent()) {
            tracker.setWaiting(AttachedStart.WAIT_MESSAGE);
            return NextStep.onSignalOrAfter(clientWait.get());
        }
        volumes.recordUse(task);
        if (attached.isPresent()) {
            attached.get().run(task, container, starter, queue);
        } else {
            starter.run(task, container, queue);
        }
        return NextStep.NOW;
    }

    private void writeProjectFiles(TaskAssignment task) throws RuntimeFailure {
        for (String warning : context.contents().volumes().beforeStart(context, task)) {
            tracker.setWarning(warning, true);
        }
    }

    private NextStep shutDown(TaskAssignment task) throws RuntimeFailure, InterruptedException {
        Optional<Integer> code = stopContainer(task);
        boolean interrupted =
                inbox.hostState() != HostState.UP && tracker.phase().started();
        tracker.setStatus(
                interrupted
                        ? Statuses.hostShutDown(tracker.status(), code, now())
                        : Statuses.shutdown(tracker.status(), code, now()));
        return NextStep.ON_SIGNAL;
    }

    /** Also ends a task that has not started, because the files of its container do not survive a reboot. */
    private NextStep interrupt(TaskAssignment task) throws RuntimeFailure, InterruptedException {
        if (tracker.phase().compareTo(Phase.READY) >= 0) {
            Optional<Integer> code = stopContainer(task);
            tracker.setStatus(Statuses.hostShutDown(tracker.status(), code, now()));
        }
        return NextStep.ON_SIGNAL;
    }

    /** Returns the exit code, if the container has run. */
    private Optional<Integer> stopContainer(TaskAssignment task) throws RuntimeFailure, InterruptedException {
        hooks.cancel(task);
        Optional<ContainerState> container = inspect(inbox.instructions());
        if (container.isPresent() && container.get().condition() == Condition.RUNNING) {
            if (inbox.instructions().isStopping()) {
                context.routing().awaitUnrouted(task);
                if (context.proxies().canRouteAround(task, container.get())) {
                    traefikRoute.awaitRemoval();
                }
            }
            TaskHooks.PreStop preStop = hooks.beforeStop(task, container.get());
            preStop.warning().ifPresent(warning -> tracker.setWarning(warning, true));
            taskContainer.stopper().run(container.get(), preStop.grace());
            container = context.runtime().inspect(container.get().container());
            context.leases().guards().update(task, container);
        }
        return container.filter(state -> state.condition() == Condition.EXITED).map(ContainerState::exitCode);
    }

    private NextStep remove(Instructions instructions) throws RuntimeFailure, InterruptedException {
        if (!tracker.phase().terminal()) {
            shutDown(instructions.assignment());
        }
        boolean shared = context.runs().isShared(instructions.assignment());
        Optional<ContainerState> container = inspect(instructions);
        if (container.isPresent() && !shared) {
            anonymous.removeContainer(instructions.assignment(), container.get());
        }
        hooks.cancel(instructions.assignment());
        if (!shared) {
            context.files().remove(key.task().value());
        }
        return new NextStep.Never();
    }

    private Optional<ContainerState> inspect(Instructions instructions) throws RuntimeFailure {
        Optional<ContainerState> found = taskContainer.find(instructions.assignment());
        found.ifPresent(starter::recordState);
        outage.recordState(found);
        context.leases().guards().update(instructions.assignment(), found);
        if (found.isPresent() && wasStarted(found.get()) && !tracker.phase().terminal()) {
            storage.begin(instructions.assignment(), found.get());
        }
        return found;
    }

    private static boolean wasStarted(ContainerState container) {
        return container.condition() != Condition.CREATED;
    }

    private NextStep waitWithMessage(String message) {
        tracker.setWaiting(message);
        return NextStep.ON_SIGNAL;
    }

    private NextStep advance(Phase phase, TaskActivity activity) {
        tracker.setStatus(tracker.status().withPhase(phase, now(), activity));
        return NextStep.NOW;
    }

    private void report(Status status) {
        TaskAssignment task = inbox.instructions().assignment();
        if (status.phase().terminal()) {
            storage.end(task, status);
            context.images().release(key);
            attached.ifPresent(start -> start.taskEnded(status.error()));
        }
        if (!inbox.instructions().deleted()) {
            context.reporter().report(key, storage.describe(task, status));
        }
        mayBeRunning = status.phase().started();
        traefikRoute.update(status);
    }

    private Instant now() {
        return context.clock().instant();
    }
}
