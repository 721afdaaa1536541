package io.stackctl.node.agent.task;

import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.node.agent.process.BootClock;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/*
 * A program needs time after starting before it accepts connections. A health check covers that gap. Without one, the
 * task would get traffic immediately and refuse connections. The service's published ports show where it will listen,
 * so the agent can look for them in the kernel's socket tables. The image's EXPOSE is not used, because background
 * workers often share a server's image.
 */
/** Checks whether a task accepts connections yet. Used by one runner; not thread-safe. */
final class ListeningPortCheck {
    /** The poll interval is the time waited so far divided by this value, so polling slows down over time. */
    private static final int POLL_DIVISOR = 16;

    /** This many consecutive ports are a range. */
    private static final int RANGE_LENGTH = 5;

    private final TaskRunnerContext context;
    private final BootClock clock;
    private Optional<Duration> waitingSince = Optional.empty();
    /** Whether the task has been a load balancer backend. From then on, the load balancers' target ports apply. */
    private boolean wasBackend;

    /** A port stays in here, because a program closes its ports when it stops. */
    private final Set<Integer> opened = new TreeSet<>();

    ListeningPortCheck(TaskRunnerContext context) {
        this.context = context;
        this.clock = context.leases().clock();
    }

    /**
     * The result of checking a running container's ports.
     *
     * @param ready whether the task should get traffic: it listens, has no port to wait for, or the wait has timed out
     * @param problem the message for the user if the task does not listen; empty at first, because most tasks start
     *     listening quickly
     * @param recheckDelay the delay until the next check
     */
    record Result(boolean ready, Optional<String> problem, Optional<Duration> recheckDelay, ListeningPorts ports) {
        /** Also true if the task has no port to listen on. */
        boolean isListening() {
            return ports.closed().isEmpty() || !ports.open().isEmpty();
        }
    }

    Result check(TaskAssignment task, ContainerState container) {
        var ports = ports(task);
        // If the ports were visible before and are not now, the process has exited. The engine will report that.
        var open = ports.isEmpty()
                ? Optional.<OpenPorts>empty()
                : context.processes().openPorts(container).or(() -> waitingSince.map(_ -> OpenPorts.NONE));
        ListeningPorts observed = open.map(found -> observe(ports, found)).orElse(ListeningPorts.UNKNOWN);
        if (open.isEmpty() || observed.closed().isEmpty()) {
            return new Result(true, Optional.empty(), Optional.empty(), observed);
        }
        var start = waitingSince.orElseGet(clock::uptime);
        waitingSince = Optional.of(start);
        var waited = clock.uptime().minus(start);
        if (!observed.open().isEmpty()) {
            return new Result(true, Optional.empty(), Optional.of(pollInterval(waited)), observed);
        }
        return new Result(
                waited.compareTo(waitLimit(task)) >= 0,
                waited.compareTo(AgentLimits.LISTEN_REPORT_DELAY) >= 0
                        ? Optional.of(problem(ports, open.get()))
                        : Optional.empty(),
                Optional.of(pollInterval(waited)),
                observed);
    }

    /** The ports of a range, as for passive FTP, open on demand, so only the lowest published port can count as closed there. */
    private ListeningPorts observe(Set<Integer> ports, OpenPorts found) {
        ports.stream().filter(found.external()::contains).forEach(opened::add);
        return new ListeningPorts(
                ports.stream().filter(opened::contains).toList(),
                ports.stream()
                        .filter(port -> !opened.contains(port))
                        .filter(port -> !isInRange(ports, port) || port.equals(Collections.min(ports)))
                        .toList());
    }

    private static boolean isInRange(Set<Integer> ports, int port) {
        return IntStream.rangeClosed(port - RANGE_LENGTH + 1, port)
                .anyMatch(first -> IntStream.range(first, first + RANGE_LENGTH).allMatch(ports::contains));
    }

    /**
     * Returns the ports of which the program must listen on at least one; empty if none is required. The load
     * balancers' target ports take priority over the task's spec, because a service's ports can change while its tasks
     * keep running with their original spec.
     */
    private Set<Integer> ports(TaskAssignment task) {
        var ports = new TreeSet<Integer>();
        if (isSandboxed(task)) {
            return ports;
        }
        var targets = context.publishedPorts().targetPorts(task.key());
        wasBackend |= !targets.isEmpty();
        ports.addAll(targets);
        for (var port : task.spec().ports()) {
            boolean applies = port.mode() == PortSpec.PublishMode.HOST || !wasBackend;
            if (port.protocol() == PortSpec.Protocol.TCP && applies) {
                ports.add(port.target());
            }
        }
        return ports;
    }

    /**
     * A custom runtime may have its own kernel, whose sockets are not visible to the host, so its ports cannot be
     * checked.
     */
    private static boolean isSandboxed(TaskAssignment task) {
        return task.spec().container().access().runtime().isPresent();
    }

    /**
     * Returns how long to wait for the task to listen. The time is capped at half the progress deadline, so that this
     * wait alone does not fail the task.
     */
    private static Duration waitLimit(TaskAssignment task) {
        var half = task.spec().pace().progressDeadline().dividedBy(2);
        return half.compareTo(AgentLimits.LISTEN_TIMEOUT) < 0 ? half : AgentLimits.LISTEN_TIMEOUT;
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

    private static String problem(Set<Integer> ports, OpenPorts open) {
        var loopbackPort = ports.stream().filter(open.loopback()::contains).findFirst();
        return loopbackPort
                .map(port -> "the container listens on port " + port
                        + " only on the loopback interface; configure it to listen on 0.0.0.0 instead of 127.0.0.1")
                .orElseGet(() -> "nothing in the container is listening on port "
                        + ports.stream().map(String::valueOf).collect(Collectors.joining(" or ")));
    }
}
