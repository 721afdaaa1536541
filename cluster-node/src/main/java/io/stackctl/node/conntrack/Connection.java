package io.stackctl.node.conntrack;

import static io.stackctl.node.conntrack.NetlinkMessages.attribute;
import static io.stackctl.node.conntrack.NetlinkMessages.bytes;
import static io.stackctl.node.conntrack.NetlinkMessages.find;
import static io.stackctl.node.conntrack.NetlinkMessages.joined;
import static io.stackctl.node.conntrack.NetlinkMessages.nested;

import io.stackctl.node.tunnel.Inet;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A connection as the kernel describes it, with the numbers of {@code linux/netfilter/nfnetlink_conntrack.h}. It has two tuples of addresses and
 * ports: that of the client's packets, and that of the answers.
 *
 * @param attributes valid until the socket is used again that they came by
 */
record Connection(ByteBuffer attributes) {
    private static final int ORIGINAL = 1;
    private static final int REPLY = 2;
    private static final int OF_PROTOCOL = 4;
    private static final int ZONE = 18;
    private static final int FILTER = 25;

    // The parts of a tuple, and theirs.
    private static final int ADDRESSES = 1;
    private static final int SOURCE = 1;
    private static final int DESTINATION = 2;
    private static final int IPV6_SOURCE = 3;
    private static final int IPV6_DESTINATION = 4;
    private static final int TRANSPORT = 2;
    private static final int PROTOCOL = 1;
    private static final int DESTINATION_PORT = 3;

    // Which parts of each tuple a filter looks at.
    private static final int OF_ORIGINAL = 1;
    private static final int OF_REPLY = 2;
    private static final int BY_SOURCE = 1;
    private static final int BY_PROTOCOL = 1 << 3;

    // What is known of a connection of TCP.
    private static final int OF_TCP = 1;
    private static final int STATE = 1;
    private static final byte TIME_WAIT = 7;
    private static final byte CLOSE = 8;

    private static final byte UDP = 17;
    private static final byte[] NOTHING = {};

    /**
     * The attributes that have the kernel list only such connections. One before Linux 5.8 does not know them, and lists all.
     *
     * @param answering only where it {@link #filtersByAnswers}
     */
    static byte[] filter(Optional<Inet4Address> answering, boolean datagrams) {
        if (answering.isEmpty() && !datagrams) {
            return NOTHING;
        }
        return joined(
                datagrams ? nested(ORIGINAL, nested(TRANSPORT, attribute(PROTOCOL, new byte[] {UDP}))) : NOTHING,
                answering
                        .map(address -> nested(REPLY, nested(ADDRESSES, attribute(SOURCE, address.getAddress()))))
                        .orElse(NOTHING),
                nested(
                        FILTER,
                        attribute(OF_ORIGINAL, datagrams ? BY_PROTOCOL : 0),
                        attribute(OF_REPLY, answering.isPresent() ? BY_SOURCE : 0)));
    }

    /** Some kernels before 5.16 list nothing when they are asked for an answering address. {@code release}: as {@code uname -r} says it. */
    static boolean filtersByAnswers(String release) {
        return release.matches("(5\\.(1[6-9])|[6-9]\\.|[1-9]\\d+\\.).*");
    }

    /**
     * The attributes that name it to the kernel: by the tuple of its answers. A client may have begun a new connection from the same port since
     * this one was listed, which another task answers. That has the same tuple of the client's packets, and often the same id.
     */
    byte[] name() {
        return joined(
                nested(REPLY, bytes(tuple(REPLY))),
                find(attributes, ZONE).map(zone -> attribute(ZONE, bytes(zone))).orElse(NOTHING));
    }

    InetAddress answering() {
        return address(REPLY, SOURCE, IPV6_SOURCE);
    }

    InetAddress asked() {
        return address(ORIGINAL, DESTINATION, IPV6_DESTINATION);
    }

    boolean isOfDatagrams() {
        return transport(PROTOCOL).filter(number -> number.get(0) == UDP).isPresent();
    }

    /** Whether both sides have closed it, or one has reset it; empty where it is not of TCP. */
    Optional<Boolean> isClosed() {
        return find(attributes, OF_PROTOCOL)
                .flatMap(known -> find(known, OF_TCP))
                .flatMap(known -> find(known, STATE))
                .map(state -> state.get(0) == TIME_WAIT || state.get(0) == CLOSE);
    }

    /** The one that the client sends to; empty where the protocol has none. */
    Optional<Integer> port() {
        return transport(DESTINATION_PORT)
                .map(port ->
                        Short.toUnsignedInt(port.order(ByteOrder.BIG_ENDIAN).getShort(0)));
    }

    private Optional<ByteBuffer> transport(int part) {
        return find(tuple(ORIGINAL), TRANSPORT).flatMap(transport -> find(transport, part));
    }

    private InetAddress address(int direction, int ipv4, int ipv6) {
        var addresses = find(tuple(direction), ADDRESSES).orElseThrow();
        return Inet.of(
                bytes(find(addresses, ipv4).or(() -> find(addresses, ipv6)).orElseThrow()));
    }

    private ByteBuffer tuple(int direction) {
        return find(attributes, direction).orElseThrow();
    }
}
