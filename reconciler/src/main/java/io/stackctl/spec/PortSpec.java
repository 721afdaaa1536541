package io.stackctl.spec;

import java.time.Duration;
import java.util.Optional;

/**
 * A published port.
 *
 * @param target the port inside the container
 * @param published the external port; empty to have the cluster assign one
 * @param hostAddress the address to listen on, such as {@code 127.0.0.1}; empty for all addresses. It is stored in its canonical spelling, so equal addresses are equal text
 * @param parkTimeout how long nodes hold a new connection while no task is serving; empty for the default
 * @param proxyProtocol whether each connection starts with a PROXY protocol version 2 header that carries the client's
 *     address
 */
public record PortSpec(
        int target,
        Optional<Integer> published,
        Protocol protocol,
        PublishMode mode,
        Optional<String> hostAddress,
        Optional<Duration> parkTimeout,
        boolean proxyProtocol) {
    /**
     * The maximum time that nodes hold a new connection while no task is serving, regardless of the spec, because each
     * waiting connection uses a socket.
     */
    public static final Duration MAX_PARK_TIMEOUT = Duration.ofMinutes(10);

    /** The transport protocol of a port. */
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

    /**
     * INGRESS publishes the port on every node through the routing mesh. HOST publishes it directly on each task's
     * node.
     */
    public enum PublishMode {
        INGRESS,
        HOST
    }

    public PortSpec {
        hostAddress = AddressText.ofPort(hostAddress);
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

    /** Returns a copy with the published port that the cluster assigned. */
    public PortSpec withPublished(Optional<Integer> number) {
        return new PortSpec(target, number, protocol, mode, hostAddress, parkTimeout, proxyProtocol);
    }
}
