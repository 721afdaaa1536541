package io.stackctl.node.agent.task;

import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/*
 * A program needs time after starting before it accepts connections. A health check covers that gap. Without one, the
 * task would get traffic immediately and refuse connections. The service's published ports show where it will listen,
 * so the agent can ask the kernel for them. The image's EXPOSE is not used, because background
 * workers often share a server's image.
 */
/** Checks whether a task accepts connections yet. Used by one runner; not thread-safe. */
public final class ListeningPortCheck {
    /** The poll interval is the time waited so far divided by this value, so polling slows down over time. */
    private static final int POLL_DIVISOR = 16;

    /** This many consecutive ports are a range. */
    private static final int RANGE_LENGTH = 5;

    /** A process that stays invisible for this many checks, while the engine lists it as running, cannot be observed. */
    private static final int MAX_BLIND_CHECKS = 10;

    private static final Duration BLIND_CHECK_INTERVAL = Duration.ofMillis(100);

    /** A task without published ports may never listen, so it is checked less often, and rarely after this time. */
    private static final Duration DISCOVERY_TIME = Duration.ofMinutes(2);

    private static final Duration MIN_DISCOVERY_INTERVAL = Duration.ofMillis(250);
    private static final int DISCOVERY_DIVISOR = 3;

    /** A task that listens already is checked still less often, for ports that open or close afterward. */
    private static final Duration MIN_FOLLOW_UP_INTERVAL = Duration.ofSeconds(1);

    private static final int FOLLOW_UP_DIVISOR = 2;

    private static final Pattern HOST_KERNEL_RUNTIME = Pattern.compile("runc|crun|nvidia");
    private static final Pattern OWN_KERNEL_RUNTIME = Pattern.compile("runsc|gvisor|kata");

    private Optional<Duration> waitingSince = Optional.empty();
    private Set<Integer> checkedPorts = Set.of();
    private boolean wasVisible;
    private int blindChecks;

    private final PortHistory history = new PortHistory();
    private boolean finished;

    /**
     * The result of checking a running container's ports.
     *
     * @param listening whether the task listens on a published port, or has none that can be checked
     * @param ready whether the task should get traffic: it listens, has no port to wait for, or the wait has timed out
     * @param problem the message for the user if the task does not listen; empty at first, because most tasks start
     *     listening quickly
     * @param recheckDelay the delay until the next check
     */
    public record Result(
            boolean listening,
            boolean ready,
            Optional<String> problem,
            Optional<Duration> recheckDelay,
            ListeningPorts ports) {
        static final Result UNOBSERVED = passed(Optional.empty(), ListeningPorts.UNKNOWN);

        private static Result passed(Optional<Duration> recheckDelay, ListeningPorts ports) {
            return new Result(true, true, Optional.empty(), recheckDelay, ports);
        }

        /** Whether the task runs without any listener, as a worker does whose published port opens on demand. */
        boolean mayBeWorker() {
            return ready && ports.reachable().isEmpty() && ports.unreachable().isEmpty();
        }

        /** Whether the task needs no particular port, and has not been seen to listen on any. */
        boolean awaitsAnyPort() {
            return ready && !ports.hasFixedPort();
        }
    }

    /** Whether the last check covered the ports that the task has now, and asked for no further one. */
    public boolean hasFinished(TaskAssignment task, Set<Integer> routed) {
        return finished && checkedPorts.equals(ports(task, routed));
    }

    /** Continues from the recorded ports, if this is the first check since the daemon started. */
    void resume(ListeningPorts recorded) {
        if (waitingSince.isEmpty()) {
            history.restoreUnsteady(recorded.incidental().stream()
                    .filter(recorded.open()::contains)
                    .toList());
        }
    }

    /**
     * Checks a container that the engine lists as running.
     *
     * @param routed the container ports to which the load balancers send connections
     * @param sockets reads the container's ports; empty if its process is not visible
     */
    public Result check(
            TaskAssignment task, Set<Integer> routed, Supplier<Optional<OpenPorts>> sockets, Duration uptime) {
        Set<Integer> ports = ports(task, routed);
        Duration start = waitingSince.filter(_ -> ports.equals(checkedPorts)).orElse(uptime);
        waitingSince = Optional.of(start);
        checkedPorts = ports;
        if (ports.isEmpty() && !isReachableByName(task)) {
            return Result.UNOBSERVED;
        }
        Optional<OpenPorts> open = sockets.get();
        wasVisible |= open.isPresent();
        if (!wasVisible) {
            return judgeInvisible(ports);
        }
        // If the ports were visible before and are not now, the process has exited. The engine will report that.
        var found = ClientPorts.of(task, open.orElse(OpenPorts.NONE));
        history.record(ports, found.reachable(), uptime, task.spec().timings().progressDeadline());
        boolean hasNoListener = ports.isEmpty() && open.isPresent() && found.isEmpty();
        ListeningPorts observed = hasNoListener ? ListeningPorts.NONE : observe(task, ports, found);
        Result result = judge(task, ports, observed, uptime.minus(start));
        finished = result.recheckDelay().isEmpty();
        return result;
    }

    /** The process has either exited already, which the engine is about to report, or runs where the daemon cannot see it. */
    private Result judgeInvisible(Set<Integer> ports) {
        if (ports.isEmpty() || blindChecks == MAX_BLIND_CHECKS) {
            return Result.UNOBSERVED;
        }
        blindChecks++;
        return new Result(false, false, Optional.empty(), Optional.of(BLIND_CHECK_INTERVAL), ListeningPorts.UNKNOWN);
    }

    private Result judge(TaskAssignment task, Set<Integer> ports, ListeningPorts observed, Duration waited) {
        if (observed.closed().isEmpty()) {
            return Result.passed(searchInterval(task, observed, waited), observed);
        }
        if (!history.opened().isEmpty()) {
            return Result.passed(Optional.of(pollInterval(waited)), observed);
        }
        return new Result(
                false,
                waited.compareTo(waitLimit(task)) >= 0,
                waited.compareTo(AgentLimits.LISTEN_REPORT_DELAY) >= 0
                        ? Optional.of(problem(ports, observed))
                        : Optional.empty(),
                Optional.of(pollInterval(waited)),
                observed);
    }

    /** The ports of a range, as for passive FTP, open on demand, so only the lowest published port can count as closed there. */
    private ListeningPorts observe(TaskAssignment task, Set<Integer> ports, ClientPorts found) {
        Set<Integer> opened = history.opened();
        List<Integer> unpublished = found.reachable().stream()
                .filter(port -> !ports.contains(port))
                .sorted()
                .toList();
        return new ListeningPorts(
                Stream.concat(opened.stream(), unpublished.stream().filter(port -> !ListeningPorts.isEphemeral(port)))
                        .toList(),
                ports.stream()
                        .filter(port -> !opened.contains(port))
                        .filter(port -> !opensOnDemand(ports, port))
                        .toList(),
                List.copyOf(found.unreachable()),
                Stream.concat(
                                history.unsteady().stream(),
                                unpublished.stream()
                                        .filter(port -> ListeningPorts.isEphemeral(port) || history.cameLate(port)))
                        .toList(),
                // A client's socket, such as a resolver's, differs from a server's only by its ephemeral port.
                found.udp().orElse(Set.of()).stream()
                        .filter(port -> !ListeningPorts.isEphemeral(port)
                                || publishedUdpPorts(task).contains(port))
                        .sorted()
                        .toList(),
                found.bindings(),
                false);
    }

    /** The published TCP targets, except for those of a range, which open on demand. */
    static List<Integer> steadyTargets(TaskAssignment task) {
        Set<Integer> ports = ports(task, Set.of());
        return ports.stream().filter(port -> !opensOnDemand(ports, port)).toList();
    }

    private static boolean opensOnDemand(Set<Integer> ports, int port) {
        return isInRange(ports, port) && port != Collections.min(ports);
    }

    private static Set<Integer> publishedUdpPorts(TaskAssignment task) {
        return task.spec().ports().stream()
                .filter(port -> port.protocol() == PortSpec.Protocol.UDP)
                .map(PortSpec::target)
                .collect(Collectors.toSet());
    }

    private static boolean isInRange(Set<Integer> ports, int port) {
        return IntStream.rangeClosed(port - RANGE_LENGTH + 1, port)
                .anyMatch(first -> IntStream.range(first, first + RANGE_LENGTH).allMatch(ports::contains));
    }

    /**
     * Returns the ports of which the program must listen on at least one; empty if none is required. The load
     * balancers' targets differ from the spec's while an edit of the ports has not converged.
     */
    private static Set<Integer> ports(TaskAssignment task, Set<Integer> routed) {
        var ports = new TreeSet<>(routed);
        for (var port : task.spec().ports()) {
            if (port.protocol() == PortSpec.Protocol.TCP) {
                ports.add(port.target());
            }
        }
        return ports;
    }

    /** A task that joins another's network namespace is reached by that one's name. */
    private static boolean isReachableByName(TaskAssignment task) {
        return (joinsNetwork(task) || !task.addresses().isEmpty()) && SlotHealth.isLongRunning(task.spec());
    }

    private static boolean joinsNetwork(TaskAssignment task) {
        return SharedNamespaces.of(task.spec()).containsKey(SharedNamespaces.Kind.NETWORK);
    }

    /**
     * Whether the container's runtime may have its own kernel, whose sockets the host cannot see. An unknown runtime is
     * taken for such a one only if the service asks for it.
     */
    static boolean isSandboxed(TaskAssignment task, String effectiveRuntime) {
        if (OWN_KERNEL_RUNTIME.matcher(effectiveRuntime).find()) {
            return true;
        }
        return task.spec().container().access().runtime().isPresent()
                && !HOST_KERNEL_RUNTIME.matcher(effectiveRuntime).find();
    }

    /**
     * Returns how long to wait for the task to listen. The time is capped at half the progress deadline, so that this
     * wait alone does not fail the task.
     */
    private static Duration waitLimit(TaskAssignment task) {
        var half = task.spec().timings().progressDeadline().dividedBy(2);
        return half.compareTo(AgentLimits.LISTEN_TIMEOUT) < 0 ? half : AgentLimits.LISTEN_TIMEOUT;
    }

    private static Optional<Duration> searchInterval(TaskAssignment task, ListeningPorts observed, Duration waited) {
        if (waited.compareTo(DISCOVERY_TIME) >= 0) {
            // The leader may hold such a task until it opens a port, or a sidecar until its owner's port opens.
            boolean isCutOff =
                    observed.reachable().isEmpty() && !observed.unreachable().isEmpty();
            boolean mayBeHeld = (isCutOff || joinsNetwork(task))
                    && waited.compareTo(task.spec().timings().progressDeadline()) < 0;
            if (mayBeHeld) {
                return Optional.of(pollInterval(waited));
            }
            // A plan announces no downtime for a task without listeners, so that observation must not go stale.
            return observed.isKnown() ? Optional.empty() : Optional.of(AgentLimits.MAX_LISTEN_POLL_INTERVAL);
        }
        return Optional.of(
                observed.hasFixedPort()
                        ? Collections.max(List.of(MIN_FOLLOW_UP_INTERVAL, waited.dividedBy(FOLLOW_UP_DIVISOR)))
                        : Collections.max(List.of(MIN_DISCOVERY_INTERVAL, waited.dividedBy(DISCOVERY_DIVISOR))));
    }

    private static Duration pollInterval(Duration waited) {
        var interval = waited.dividedBy(POLL_DIVISOR);
        if (interval.compareTo(AgentLimits.MIN_LISTEN_POLL_INTERVAL) < 0) {
            return AgentLimits.MIN_LISTEN_POLL_INTERVAL;
        }
        return interval.compareTo(AgentLimits.MAX_LISTEN_POLL_INTERVAL) < 0
                ? interval
                : AgentLimits.MAX_LISTEN_POLL_INTERVAL;
    }

    private static String problem(Set<Integer> ports, ListeningPorts observed) {
        return ports.stream()
                .filter(observed.unreachable()::contains)
                .findFirst()
                .map(port -> "the container listens on port " + port + " only on " + observed.addressOf(port)
                        + "; configure it to listen on 0.0.0.0 instead"
                        + (observed.bindingsOf(port).isEmpty() ? " of 127.0.0.1" : ""))
                .orElseGet(() -> "nothing in the container is listening on port "
                        + ports.stream().map(String::valueOf).collect(Collectors.joining(" or ")));
    }
}
