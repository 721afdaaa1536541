package io.stackctl.node.dataplane.ingress;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The address and port at which external clients reach a service on this node.
 *
 * @param address the only address to listen on; empty for all of the host's addresses (for TCP including IPv6, if the
 *     host has it)
 * @param port 1 to 65535
 * @param protocol TCP and UDP ports are independent of each other
 */
public record PublishedPort(Optional<InetAddress> address, int port, Protocol protocol) {
    public PublishedPort {
        if (port < 1 || port > 0xFFFF) {
            throw new IllegalArgumentException("not a port: " + port);
        }
    }

    InetSocketAddress socketAddress() {
        return address.map(specific -> new InetSocketAddress(specific, port))
                .orElseGet(() -> new InetSocketAddress(port));
    }

    /**
     * Whether the two cannot both be bound: they have the same port, and either the same address or a wildcard address.
     */
    boolean overlaps(PublishedPort other) {
        return port == other.port
                && protocol == other.protocol
                && (isWildcard() || other.isWildcard() || address.equals(other.address));
    }

    private boolean isWildcard() {
        return address.map(InetAddress::isAnyLocalAddress).orElse(true);
    }

    /** Returns the address as text, or {@code 0.0.0.0} for all addresses. */
    String host() {
        return address.map(InetAddress::getHostAddress).orElse("0.0.0.0");
    }

    /** Returns text such as {@code 8000/tcp} or {@code 127.0.0.1:80/tcp}. */
    @Override
    public String toString() {
        return address.map(specific -> specific.getHostAddress() + ":").orElse("") + port + "/" + protocol;
    }
}
