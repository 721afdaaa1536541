package io.stackctl.cluster.reason;

import java.util.List;
import java.util.stream.Stream;

/**
 * The ports of a task. All but {@code udp} are TCP ports.
 *
 * @param open the ports on which it accepts connections, except for unpublished ones in the ephemeral range
 * @param closed the targets of published ports on which it does not
 * @param loopback the ports on which it listens only on the loopback interface
 * @param incidental the ports that another task of the same program may lack: open ones that came late or closed again, and
 *     unpublished ones in the ephemeral range
 * @param udp the UDP ports on which it listens, except for unpublished ones in the ephemeral range
 */
public record ListeningPorts(
        List<Integer> open, List<Integer> closed, List<Integer> loopback, List<Integer> incidental, List<Integer> udp) {
    public static final ListeningPorts UNKNOWN = new ListeningPorts(List.of(), List.of());

    /** From here on, Linux assigns ports to programs that ask for any port. They may differ between tasks. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    /** A service may publish a range of thousands. */
    private static final int MAX_PORTS = 32;

    public ListeningPorts {
        open = limited(open);
        closed = limited(closed);
        loopback = limited(loopback);
        incidental = limited(incidental);
        udp = limited(udp);
    }

    public ListeningPorts(List<Integer> open, List<Integer> closed, List<Integer> loopback, List<Integer> incidental) {
        this(open, closed, loopback, incidental, List.of());
    }

    public ListeningPorts(List<Integer> open, List<Integer> closed) {
        this(open, closed, List.of(), List.of());
    }

    public static boolean isEphemeral(int port) {
        return port >= FIRST_EPHEMERAL_PORT;
    }

    public boolean isKnown() {
        return !equals(UNKNOWN);
    }

    /** Whether the task has a published port, or listens on one that its program has certainly chosen. */
    public boolean hasFixedPort() {
        return !open.isEmpty() || !closed.isEmpty();
    }

    /** Whether the task listens on a port that its program has chosen, on any address and with either protocol. */
    public boolean listensOnChosenPort() {
        return !open.isEmpty()
                || !udp.isEmpty()
                || loopback.stream().anyMatch(port -> !isEphemeral(port) || closed.contains(port));
    }

    /** Every port that clients can reach. */
    public List<Integer> reachable() {
        return Stream.concat(open.stream(), incidental.stream()).distinct().toList();
    }

    public boolean servesSteadily(int port) {
        return open.contains(port) && !incidental.contains(port);
    }

    private static List<Integer> limited(List<Integer> ports) {
        return List.copyOf(ports.subList(0, Math.min(ports.size(), MAX_PORTS)));
    }
}
