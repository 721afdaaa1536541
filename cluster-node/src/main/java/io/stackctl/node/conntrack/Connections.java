package io.stackctl.node.conntrack;

import java.net.InetAddress;
import java.util.Optional;

/**
 * Some of the connections that the kernel remembers: those that have all of this.
 *
 * @param answering the address that the kernel leads them to
 * @param datagrams whether only those of UDP are meant
 * @param asked the address that the client sends to
 * @param port the port that the client sends to
 */
public record Connections(
        InetAddress answering, boolean datagrams, Optional<InetAddress> asked, Optional<Integer> port) {
    /** Whatever that address answers. */
    public static Connections answeredBy(InetAddress answering) {
        return new Connections(answering, false, Optional.empty(), Optional.empty());
    }

    /** What that address answers by UDP. */
    public static Connections datagramsAnsweredBy(InetAddress answering) {
        return new Connections(answering, true, Optional.empty(), Optional.empty());
    }

    /** Those of them whose client sends to that address. */
    public Connections sentTo(InetAddress address) {
        return new Connections(answering, datagrams, Optional.of(address), port);
    }

    /** Those of them whose client sends to that port. */
    public Connections sentToPort(int number) {
        return new Connections(answering, datagrams, asked, Optional.of(number));
    }

    boolean include(Connection connection) {
        return answering.equals(connection.answering())
                && (!datagrams || connection.isOfDatagrams())
                && (asked.isEmpty() || asked.get().equals(connection.asked()))
                && (port.isEmpty() || port.equals(connection.port()));
    }
}
