package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a task whose container runs is still starting, is running, or has to be stopped. Not thread-safe. */
final class RunningContainerCheck {
    private final TaskRunnerContext context;
    private final Inbox inbox;
    private final TaskStatusTracker tracker;
    private final TaskContainer taskContainer;
    private final TaskHooks hooks;
    private final EngineRetries retries;
    private final ListeningPortCheck portCheck;
    private final StaleImageCheck staleImageCheck;
    private final FailedCheckReports failedChecks;
    private final EarlyHealthChecks earlyChecks;
    private Optional<Duration> routableSince = Optional.empty();
    private Optional<Duration> hookFailedAt = Optional.empty();
    private Optional<String> portWarning = Optional.empty();
    private Optional<ContainerState> watchedForPorts = Optional.empty();

    RunningContainerCheck(
            TaskRunnerContext context,
            Inbox inbox,
            TaskStatusTracker tracker,
            TaskContainer taskContainer,
            TaskHooks hooks,
            EngineRetries retries) {
        this.context = context;
        this.inbox = inbox;
        this.tracker = tracker;
        this.taskContainer = taskContainer;
        this.hooks = hooks;
        this.retries = retries;
        this.portCheck = new ListeningPortCheck();
        this.staleImageCheck = new StaleImageCheck(context);
        this.failedChecks = new FailedCheckReports(tracker);
        this.earlyChecks = new EarlyHealthChecks(context, inbox::signal);
    }

    NextStep run(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        context.contents().volumes().markRunning(task);
        staleImageCheck.check(task, container, tracker);
        OutdatedSocketCheck.check(context.sockets(), task.spec(), container, tracker);

        Optional<String> lostNetwork = taskContainer.lostNetwork(task, container);
        if (lostNetwork.isPresent()) {
            int exitCode = taskContainer.stop(task, container);
            tracker.setStatus(Statuses.disconnected(tracker.status(), exitCode, lostNetwork.get(), now()));
            return NextStep.ON_SIGNAL;
        }
        taskContainer.unpauseAfterTimeout(container);
        if (tracker.status().hasError(TaskError.Stopped.class)) {
            // As in Compose, a container that was started again gets traffic at once.
            tracker.setStatus(Statuses.withMessage(
                    statusWith(container), now(), tracker.status().activity(), Optional.empty()));
        }
        return isStarting() ? continueStart(task, container) : checkHealth(task, container);
    }

    private NextStep continueStart(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        return switch (hooks.afterStart(task, container)) {
            case TaskHooks.PostStart.Running _ -> {
                tracker.setWaiting("running post_start hooks");
                yield NextStep.ON_SIGNAL;
            }
            case TaskHooks.PostStart.Failed(String error) -> {
                if (mayHaveFinished(task)) {
                    tracker.setWarning(error, true);
                    yield NextStep.onSignalOrAfter(AgentLimits.HOOK_EXIT_DELAY);
                }
                int exitCode = taskContainer.stop(task, container);
                tracker.setStatus(Statuses.failed(statusWith(container), now(), error, Optional.of(exitCode)));
                yield NextStep.ON_SIGNAL;
            }
            case TaskHooks.PostStart.Succeeded _ -> {
                NextStep next = checkHealth(task, container);
                if (isStarting()) {
                    tracker.setActivity(TaskActivity.PROCESS_STARTED);
                }
                boolean awaitsHealth = container.health() == Health.STARTING && !container.paused();
                yield awaitsHealth ? awaitFirstPass(task, container) : next;
            }
        };
    }

    private NextStep awaitFirstPass(TaskAssignment task, ContainerState container) {
        // This step is polled, so occasional failures must not add up to the limit.
        retries.resetFailedAttempts();
        if (tracker.isBlocked()) {
            // The engine failure is cleared after this step, which may restore the activity from before it.
            return NextStep.NOW;
        }
        return switch (earlyChecks.step(task, container)) {
            case EarlyHealthChecks.Passed _ -> checkPorts(task, container, true);
            case EarlyHealthChecks.Waiting(Optional<Duration> delay) -> {
                Optional<Duration> nextReport = failedChecks.observe(
                        earlyChecks.failedOutput().or(container::lastProbe),
                        context.leases().clock().uptime());
                yield new NextStep.OnSignal(
                        Stream.concat(delay.stream(), nextReport.stream()).min(Comparator.naturalOrder()));
            }
        };
    }

    /** A short one-off command takes its hooks with it when it exits, which must not fail the command. */
    private boolean mayHaveFinished(TaskAssignment task) {
        Duration now = context.leases().clock().uptime();
        Duration failedAt = hookFailedAt.orElse(now);
        hookFailedAt = Optional.of(failedAt);
        return RunOnce.source(task.spec()).isPresent()
                && now.minus(failedAt).compareTo(AgentLimits.HOOK_EXIT_DELAY) < 0;
    }

    private NextStep checkHealth(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        // A copy's pause often follows a probe at once, and must not delay the probe's result.
        boolean resultApplies =
                container.health() != Health.NONE && context.runtime().isPausedByDaemon(container.container());
        Health health = container.paused() && !resultApplies ? Health.SUSPENDED : container.health();
        return switch (health) {
            case NONE -> {
                Duration proxyDelay = remainingProxyDelay(task, container);
                yield proxyDelay.isPositive()
                        ? NextStep.onSignalOrAfter(proxyDelay)
                        : checkPorts(task, container, false);
            }
            // A running task has passed a check, even if the engine has yet to run its own first one.
            case STARTING -> isStarting() ? NextStep.ON_SIGNAL : checkPorts(task, container, true);
            case SUSPENDED -> NextStep.onSignalOrAfter(AgentLimits.PAUSE_POLL_INTERVAL);
            case HEALTHY -> handleHealthy(task, container);
            case UNHEALTHY -> handleUnhealthy(task, container);
        };
    }

    /** A predecessor stops soon after this task runs, and Traefik must route to this one by then. */
    private Duration remainingProxyDelay(TaskAssignment task, ContainerState container) {
        if (!isStarting()
                || task.predecessorPorts().isEmpty()
                || !context.proxies().routeByEngineHealth(task, container)) {
            return Duration.ZERO;
        }
        Duration now = context.leases().clock().uptime();
        Duration since = routableSince.orElse(now);
        routableSince = Optional.of(since);
        return since.plus(TraefikProxies.RELOAD_TIME).minus(now);
    }

    private NextStep handleHealthy(TaskAssignment task, ContainerState container) {
        Duration proxyDelay = remainingProxyDelay(task, container);
        if (proxyDelay.isPositive()) {
            return NextStep.onSignalOrAfter(proxyDelay);
        }
        NextStep next = checkPorts(task, container, true);
        if (tracker.status().unhealthy()) {
            tracker.setError(Optional.empty());
        }
        return next;
    }

    private NextStep handleUnhealthy(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        boolean wasHealthy = tracker.phase() == Phase.RUNNING;
        if (ProjectLifecycle.stopsUnhealthy(task.spec(), wasHealthy)) {
            int exitCode = taskContainer.stop(task, container);
            tracker.setStatus(Statuses.unhealthy(statusWith(container), exitCode, container.lastProbe(), now()));
            return NextStep.ON_SIGNAL;
        }
        if (tracker.isBlocked()) {
            // The engine failure is cleared after this step, which would erase an error that is set now.
            return NextStep.NOW;
        }
        // Report only the first failed check's output, because every report is a write to the cluster state.
        if (!tracker.status().unhealthy()) {
            tracker.setError(Optional.of(Statuses.failingHealthCheckError(container.lastProbe())));
        }
        return NextStep.ON_SIGNAL;
    }

    /** A healthy container does not wait for its ports, but the leader may do so for those that its predecessor served. */
    private NextStep checkPorts(TaskAssignment task, ContainerState container, boolean healthy) {
        // This step is polled often, so occasional failures must not add up to the limit.
        retries.resetFailedAttempts();
        if (tracker.isBlocked()) {
            // The engine failure is cleared after this step. The error from before it may still apply.
            return NextStep.NOW;
        }
        ListeningPorts known = tracker.status().ports();
        if (!isStarting()
                && tracker.status().error().isEmpty()
                && known.hasFixedPort()
                && portCheck.hasFinished(task, routedPorts(task))) {
            return NextStep.ON_SIGNAL;
        }
        // An update may correct the service's ports, even during the check.
        inbox.setWakeOnEveryDesiredState(true);
        // After a restart of the daemon, only the recorded ports show that.
        boolean mayHaveWarned = portWarning.isPresent()
                || (!known.closed().isEmpty() && known.reachable().isEmpty());
        boolean reportsProblem =
                !healthy && (isStarting() || tracker.status().error().isPresent() || mayHaveWarned);
        Duration uptime = context.leases().clock().uptime();
        portCheck.resume(known);
        ListeningPortCheck.Result result = ListeningPortCheck.isSandboxed(task, container.runtime())
                ? ListeningPortCheck.Result.UNOBSERVED
                : portCheck.check(
                        task, routedPorts(task), () -> context.processes().openPorts(container), uptime);
        inbox.setWakeOnEveryDesiredState(!result.ports().closed().isEmpty());
        if (healthy || result.ready() || !isStarting()) {
            markRunning(container, result.ports(), healthy);
        } else {
            reportAwaitedPorts(result.ports());
        }
        if (reportsProblem && (result.listening() || result.problem().isPresent())) {
            reportProblem(result);
        }
        watchedForPorts = Optional.of(container).filter(_ -> !isStarting());
        return new NextStep.OnSignal(context.portSearches().recheckDelay(result, uptime));
    }

    /**
     * Returns the state that the last step saw, at most once, if the task runs and only its ports are due for a check.
     * The engine announces changes of that state, so asking it for each check would only load it.
     */
    Optional<ContainerState> takeUnchangedState() {
        Optional<ContainerState> last = watchedForPorts;
        watchedForPorts = Optional.empty();
        return last.filter(container -> inbox.isQuiet()
                && context.processes()
                        .mainProcess(container)
                        .filter(context.processes()::isAlive)
                        .isPresent());
    }

    /** The leader ends the wait if it knows that the ports open only on demand. */
    private void reportAwaitedPorts(ListeningPorts ports) {
        Status status = tracker.status();
        if (!ports.equals(status.ports()) || !status.activity().equals(TaskActivity.PROCESS_STARTED)) {
            tracker.setStatus(Statuses.withMessage(status, now(), TaskActivity.PROCESS_STARTED, status.typedError())
                    .withPorts(ports));
        }
    }

    private void reportProblem(ListeningPortCheck.Result result) {
        Optional<String> warning = result.problem().filter(_ -> result.mayBeWorker());
        if (!warning.equals(portWarning)) {
            portWarning.ifPresent(text -> tracker.setWarning(text, false));
            portWarning = warning;
        }
        warning.ifPresent(text -> tracker.setWarning(text, true));
        tracker.setError(result.problem().filter(_ -> warning.isEmpty()).map(TaskError.Other::new));
    }

    private Set<Integer> routedPorts(TaskAssignment task) {
        return context.publishedPorts().targetPorts(task.key());
    }

    private void markRunning(ContainerState container, ListeningPorts ports, boolean healthy) {
        Status status = isStarting() ? Statuses.running(statusWith(container), now()) : tracker.status();
        HealthResults health = healthy ? HealthResults.PASSED : status.health();
        if (isStarting() || !ports.equals(status.ports()) || !health.equals(status.health())) {
            tracker.setStatus(Statuses.withMessage(status, now(), status.activity(), status.typedError())
                    .withPorts(ports)
                    .withHealth(health));
        }
    }

    private boolean isStarting() {
        return tracker.phase() == Phase.STARTING;
    }

    private Status statusWith(ContainerState container) {
        return Statuses.withContainer(tracker.status(), container);
    }

    private Instant now() {
        return context.clock().instant();
    }
}
