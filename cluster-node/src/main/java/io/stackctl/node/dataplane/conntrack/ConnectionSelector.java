package io.stackctl.node.dataplane.conntrack;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Selects the connection tracking entries that match all of these conditions.
 *
 * @param answering the address that the kernel routes them to
 * @param datagrams whether to match only UDP
 * @param asked the address that the client sends to
 * @param port the port that the client sends to
 */
public record ConnectionSelector(
        InetAddress answering, boolean datagrams, Optional<InetAddress> asked, Optional<Integer> port) {
    /** Selects all connections served by the address. */
    public static ConnectionSelector answeredBy(InetAddress answering) {
        return new ConnectionSelector(answering, false, Optional.empty(), Optional.empty());
    }

    /** Selects the UDP flows served by the address. */
    public static ConnectionSelector datagramsAnsweredBy(InetAddress answering) {
        return new ConnectionSelector(answering, true, Optional.empty(), Optional.empty());
    }

    /** Narrows the selection to clients that send to this address. */
    public ConnectionSelector sentTo(InetAddress address) {
        return new ConnectionSelector(answering, datagrams, Optional.of(address), port);
    }

    /** Narrows the selection to clients that send to this port. */
    public ConnectionSelector sentToPort(int number) {
        return new ConnectionSelector(answering, datagrams, asked, Optional.of(number));
    }

    boolean include(Connection connection) {
        return answering.equals(connection.answering())
                && (!datagrams || connection.isOfDatagrams())
                && (asked.isEmpty() || asked.get().equals(connection.asked()))
                && (port.isEmpty() || port.equals(connection.port()));
    }
}
