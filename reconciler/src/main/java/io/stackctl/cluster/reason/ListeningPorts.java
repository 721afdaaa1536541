package io.stackctl.cluster.reason;

import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports of a task. All but {@code udp} are TCP ports.
 *
 * @param open the ports on which it accepts connections, except for unpublished ones in the ephemeral range
 * @param closed the targets of published ports on which it does not
 * @param unreachable the ports on which it listens only on addresses that their clients do not use, such as loopback
 * @param incidental the ports that another task of the same program may lack: open ones that came late or closed again, and
 *     unpublished ones in the ephemeral range
 * @param udp the UDP ports on which it listens, except for unpublished ones in the ephemeral range
 * @param bindings the addresses, other than loopback, of the ports that do not listen on all of its IPv4 addresses
 * @param none whether it was seen to have no listener at all; empty lists alone may mean that nobody could look
 */
public record ListeningPorts(
        List<Integer> open,
        List<Integer> closed,
        List<Integer> unreachable,
        List<Integer> incidental,
        List<Integer> udp,
        List<Binding> bindings,
        boolean none) {
    public static final ListeningPorts NONE =
            new ListeningPorts(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), true);
    public static final ListeningPorts UNKNOWN = new ListeningPorts(List.of(), List.of());

    /** From here on, Linux assigns ports to programs that ask for any port. They may differ between tasks. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    /** A service may publish a range of thousands. */
    private static final int MAX_PORTS = 32;

    /** An address on which a port listens. */
    public record Binding(int port, String address) {
        /** Every IPv6 address, but no IPv4 address. */
        public static final String IPV6_ONLY = "::";

        /** An agent's report is stored, so it must not hold arbitrary text. */
        private static final Pattern ADDRESS = Pattern.compile("[0-9a-f.:]{2,39}");

        public Binding {
            address = ADDRESS.matcher(address).matches() ? address : "an unknown address";
        }

        public boolean isIpv6() {
            return address.contains(":");
        }

        private String description() {
            return address.equals(IPV6_ONLY) ? "IPv6 (::)" : address;
        }
    }

    public ListeningPorts {
        open = limited(open);
        closed = limited(closed);
        unreachable = limited(unreachable);
        incidental = limited(incidental);
        bindings = limited(bindings);
        udp = limited(udp);
    }

    public ListeningPorts(List<Integer> open, List<Integer> closed) {
        this(open, closed, List.of(), List.of(), List.of(), List.of(), false);
    }

    public static boolean isEphemeral(int port) {
        return port >= FIRST_EPHEMERAL_PORT;
    }

    /** Whether any port is known, open or not. */
    public boolean isKnown() {
        return !equals(UNKNOWN) && !equals(NONE);
    }

    /** Whether the task has a published port, or listens on one that its program has certainly chosen. */
    public boolean hasFixedPort() {
        return !open.isEmpty() || !closed.isEmpty();
    }

    /** Whether the task listens on a port that its program has chosen, on any address and with either protocol. */
    public boolean listensOnChosenPort() {
        return !open.isEmpty()
                || !udp.isEmpty()
                || unreachable.stream().anyMatch(port -> !isEphemeral(port) || closed.contains(port));
    }

    /** Every port that clients can reach. */
    public List<Integer> reachable() {
        return Stream.concat(open.stream(), incidental.stream()).distinct().toList();
    }

    public boolean servesSteadily(int port) {
        return open.contains(port) && !incidental.contains(port);
    }

    public List<Binding> bindingsOf(int port) {
        return bindings.stream().filter(binding -> binding.port() == port).toList();
    }

    /** Whether the port accepts connections at one of the task's own addresses. */
    public boolean accepts(int port, Ipv4Address address) {
        return reachable().contains(port)
                && (bindingsOf(port).isEmpty() || bindings.contains(new Binding(port, address.toString())));
    }

    /** Describes where a port listens that is unreachable or has bindings. */
    public String addressOf(int port) {
        List<Binding> bound = bindingsOf(port);
        return bound.isEmpty()
                ? "the loopback interface"
                : bound.stream().map(Binding::description).collect(Collectors.joining(" and "));
    }

    private static <T> List<T> limited(List<T> ports) {
        return List.copyOf(ports.subList(0, Math.min(ports.size(), MAX_PORTS)));
    }
}
