package io.stackctl.spec;

import java.time.Duration;
import java.util.Optional;

/**
 * One published port.
 *
 * @param target the port inside the container
 * @param published the port outside; empty means that the cluster chooses one
 * @param hostAddress the only address to listen on, such as {@code 127.0.0.1}; empty means all
 * @param park how long nodes hold a new connection while no task serves; empty means what they do without being told
 * @param proxyProtocol whether each connection begins with a header of the PROXY protocol, version 2, that tells the client's address
 */
public record PortSpec(
        int target,
        Optional<Integer> published,
        Protocol protocol,
        PublishMode mode,
        Optional<String> hostAddress,
        Optional<Duration> park,
        boolean proxyProtocol) {
    /** Nodes hold no connection for longer, whatever a spec says: each takes a socket. */
    public static final Duration LONGEST_PARK = Duration.ofMinutes(10);

    /** Transport of a port. */
    public enum Protocol {
        TCP,
        UDP,
        SCTP;

        /** As in {@code 80/tcp}. */
        public String text() {
            return switch (this) {
                case TCP -> "tcp";
                case UDP -> "udp";
                case SCTP -> "sctp";
            };
        }
    }

    /** INGRESS: every node forwards to the tasks. HOST: only the node of a task, straight to it. */
    public enum PublishMode {
        INGRESS,
        HOST
    }

    public PortSpec(
            int target,
            Optional<Integer> published,
            Protocol protocol,
            PublishMode mode,
            Optional<String> hostAddress) {
        this(target, published, protocol, mode, hostAddress, Optional.empty(), false);
    }

    /** Whether both publish the same number with the same protocol on a common address. */
    public boolean overlaps(PortSpec other) {
        return published.isPresent()
                && published.equals(other.published)
                && protocol == other.protocol
                && (hostAddress.isEmpty() || other.hostAddress.isEmpty() || hostAddress.equals(other.hostAddress));
    }

    /** The same with a number outside that the cluster chose. */
    public PortSpec withPublished(Optional<Integer> number) {
        return new PortSpec(target, number, protocol, mode, hostAddress, park, proxyProtocol);
    }
}
