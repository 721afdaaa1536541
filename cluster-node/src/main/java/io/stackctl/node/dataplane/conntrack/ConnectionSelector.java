package io.stackctl.node.dataplane.conntrack;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Selects the connection tracking entries that match all of these conditions.
 *
 * @param replyAddress the address that the kernel routes the connections to
 * @param udpOnly whether to match only UDP
 * @param destination the address that the client sends to
 * @param port the port that the client sends to
 */
public record ConnectionSelector(
        InetAddress replyAddress, boolean udpOnly, Optional<InetAddress> destination, Optional<Integer> port) {
    /** Selects all connections served by the address. */
    public static ConnectionSelector servedBy(InetAddress replyAddress) {
        return new ConnectionSelector(replyAddress, false, Optional.empty(), Optional.empty());
    }

    /** Selects the UDP flows served by the address. */
    public static ConnectionSelector udpServedBy(InetAddress replyAddress) {
        return new ConnectionSelector(replyAddress, true, Optional.empty(), Optional.empty());
    }

    /** Narrows the selection to clients that send to this address. */
    public ConnectionSelector sentTo(InetAddress address) {
        return new ConnectionSelector(replyAddress, udpOnly, Optional.of(address), port);
    }

    /** Narrows the selection to clients that send to this port. */
    public ConnectionSelector sentToPort(int number) {
        return new ConnectionSelector(replyAddress, udpOnly, destination, Optional.of(number));
    }

    boolean matches(Connection connection) {
        return replyAddress.equals(connection.replyAddress())
                && (!udpOnly || connection.isUdp())
                && (destination.isEmpty() || destination.get().equals(connection.originalDestination()))
                && (port.isEmpty() || port.equals(connection.port()));
    }
}
