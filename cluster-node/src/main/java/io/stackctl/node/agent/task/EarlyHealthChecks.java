package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.HealthProbe;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/*
 * The engine runs the first check only after a whole interval. Checking from the start instead would be wrong:
 * PostgreSQL's check passes against the temporary server of its initialization, and RabbitMQ's creates a cookie file that
 * the server then cannot read. Neither can happen once the program listens on all of the ports that clients use.
 */
/** Runs a starting task's health check ahead of the engine, once the task listens. Not thread-safe. */
final class EarlyHealthChecks {
    private static final Duration MIN_PORT_POLL_INTERVAL = Duration.ofMillis(100);

    /** The ports are read again after the time waited so far divided by this value. */
    private static final int POLL_DIVISOR = 16;

    /** A program often needs a moment after it has opened its port, so the first failures are not worth showing. */
    private static final int QUIET_CHECKS = 2;

    private final TaskRunnerContext context;
    private final Runnable onResult;
    private Optional<HealthProbeRun> current = Optional.empty();
    private Optional<Duration> waitingSince = Optional.empty();
    private Optional<String> failedOutput = Optional.empty();
    private Duration nextAttempt = Duration.ZERO;
    private int checksLeft = AgentLimits.MAX_EARLY_CHECKS;

    sealed interface Progress {}

    record Passed() implements Progress {}

    /** {@code delay} is empty if only a signal can change anything. */
    record Waiting(Optional<Duration> delay) implements Progress {}

    /** {@code onResult} is called on another thread whenever a check has ended. */
    EarlyHealthChecks(TaskRunnerContext context, Runnable onResult) {
        this.context = context;
        this.onResult = onResult;
    }

    /** Takes the next step for a running container that the engine still considers starting. Does not wait for a check. */
    Progress step(TaskAssignment task, ContainerState container) {
        Duration now = context.leases().clock().uptime();
        if (current.isPresent()) {
            Optional<HealthProbeRun.Result> result = current.get().result();
            if (result.isEmpty()) {
                return new Waiting(Optional.empty());
            }
            current = Optional.empty();
            nextAttempt = now.plus(AgentLimits.EARLY_CHECK_INTERVAL);
            switch (result.get()) {
                case HealthProbeRun.Passed _ -> {
                    return new Passed();
                }
                case HealthProbeRun.Failed(Optional<String> output) ->
                    failedOutput = output.filter(_ -> AgentLimits.MAX_EARLY_CHECKS - checksLeft > QUIET_CHECKS);
                // Further checks could pile up in the container.
                case HealthProbeRun.TimedOut _ -> checksLeft = 0;
            }
        }
        return new Waiting(container
                .probe()
                .filter(probe -> checksLeft > 0 && applies(task, container, probe))
                .flatMap(probe -> checkIfListening(task, container, probe, now)));
    }

    /** The output of the latest check, if several have failed. */
    Optional<String> failedOutput() {
        return failedOutput;
    }

    /** Returns the delay until the next step. */
    private Optional<Duration> checkIfListening(
            TaskAssignment task, ContainerState container, HealthProbe probe, Duration now) {
        if (now.compareTo(nextAttempt) < 0) {
            return Optional.of(nextAttempt.minus(now));
        }
        Duration start = waitingSince.orElse(now);
        waitingSince = Optional.of(start);
        Duration waited = now.minus(start);
        if (waited.compareTo(task.spec().timings().progressDeadline()) >= 0) {
            return Optional.empty();
        }
        if (!listens(task, container, probe)) {
            Duration delay = Collections.max(List.of(MIN_PORT_POLL_INTERVAL, waited.dividedBy(POLL_DIVISOR)));
            return Optional.of(Collections.min(List.of(delay, AgentLimits.FAILED_CHECK_POLL_INTERVAL)));
        }
        checksLeft--;
        current = Optional.of(HealthProbeRun.start(
                probe, context.runtime().operations(container.container()), context.processes(), onResult));
        return Optional.empty();
    }

    private boolean applies(TaskAssignment task, ContainerState container, HealthProbe probe) {
        return !expectedPorts(task, probe).isEmpty()
                && probe.interval().compareTo(AgentLimits.EARLY_CHECK_INTERVAL) > 0
                && !setsStartInterval(task, probe)
                && ownsListeners(task, container)
                && !context.proxies().routeByEngineHealth(task, container);
    }

    /** Engines before version 25 drop the setting, so only the spec may show it. */
    private static boolean setsStartInterval(TaskAssignment task, HealthProbe probe) {
        return probe.hasStartInterval()
                || task.spec()
                        .container()
                        .healthcheck()
                        .flatMap(Healthcheck::startInterval)
                        .filter(Duration::isPositive)
                        .isPresent();
    }

    /** In the network namespace of the host or of another task, an open port may be another program's. */
    private static boolean ownsListeners(TaskAssignment task, ContainerState container) {
        return !container.networks().contains("host")
                && !SharedNamespaces.of(task.spec()).containsKey(SharedNamespaces.Kind.NETWORK)
                && !ListeningPortCheck.isSandboxed(task, container.runtime());
    }

    private boolean listens(TaskAssignment task, ContainerState container, HealthProbe probe) {
        Set<Integer> open = context.processes()
                .openPorts(container)
                .map(ports -> ClientPorts.of(task, ports).reachable())
                .orElse(Set.of());
        return expectedPorts(task, probe).stream().anyMatch(open::containsAll);
    }

    /**
     * The sets of ports of which any one, once it is completely open, shows that the program has started. Exposed ports count only for
     * an uploaded image, which is usually the user's own build: a registry's image may open them for its initialization.
     */
    private static List<List<Integer>> expectedPorts(TaskAssignment task, HealthProbe probe) {
        boolean isUploaded =
                StoredReference.parse(task.spec().container().image()).isPresent();
        return Stream.of(
                        task.predecessorPorts(),
                        ListeningPortCheck.steadyTargets(task),
                        isUploaded ? probe.exposedPorts() : List.<Integer>of())
                .filter(ports -> !ports.isEmpty())
                .toList();
    }
}
