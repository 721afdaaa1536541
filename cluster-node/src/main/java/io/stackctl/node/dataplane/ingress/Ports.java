package io.stackctl.node.dataplane.ingress;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.util.Optional;

/** Checks whether a port can be published before anything depends on it. */
public final class Ports {
    private Ports() {}

    /**
     * Binds the port and releases it immediately. A port that our own proxy serves also counts as in use; {@link
     * IngressProxy#probe} accounts for that.
     *
     * @return a user-facing line explaining why the port cannot be bound; empty if it is free
     */
    public static Optional<String> probe(PublishedPort port) {
        return failure(port).map(cause -> BindFailureReason.of(port, cause));
    }

    /** Like {@link #probe}, but reports only a port that is in use, not an address that this host lacks. */
    static Optional<String> describePortUser(PublishedPort port) {
        return failure(port).filter(BindFailureReason::isInUse).map(cause -> BindFailureReason.of(port, cause));
    }

    private static Optional<IOException> failure(PublishedPort port) {
        return switch (port.protocol()) {
            case TCP -> probeTcp(port);
            case UDP -> probeUdp(port);
        };
    }

    private static Optional<IOException> probeTcp(PublishedPort port) {
        try (var socket = new ServerSocket()) {
            // Recently closed connections must not make the port look busy. The proxy binds the same way.
            socket.setReuseAddress(true);
            socket.bind(port.socketAddress(), 1);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(failure);
        }
    }

    private static Optional<IOException> probeUdp(PublishedPort port) {
        try (var socket = new DatagramSocket(null)) {
            socket.bind(port.socketAddress());
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(failure);
        }
    }
}
