package io.stackctl.node.dataplane.conntrack;

import static io.stackctl.node.io.NetlinkMessages.attribute;
import static io.stackctl.node.io.NetlinkMessages.bytes;
import static io.stackctl.node.io.NetlinkMessages.concat;
import static io.stackctl.node.io.NetlinkMessages.find;
import static io.stackctl.node.io.NetlinkMessages.nested;

import io.stackctl.node.dataplane.tunnel.Inet;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * A connection tracking entry, with the constants of {@code linux/netfilter/nfnetlink_conntrack.h}. It has two tuples
 * of addresses and ports: the original (the client's packets) and the reply.
 *
 * @param attributes valid until the socket that received them is used again
 */
record Connection(ByteBuffer attributes) {
    private static final int ORIGINAL = 1;
    private static final int REPLY = 2;
    private static final int PROTOINFO = 4;
    private static final int ZONE = 18;
    private static final int FILTER = 25;

    // The attributes of a tuple, and their nested attributes.
    private static final int ADDRESSES = 1;
    private static final int SOURCE = 1;
    private static final int DESTINATION = 2;
    private static final int IPV6_SOURCE = 3;
    private static final int IPV6_DESTINATION = 4;
    private static final int TRANSPORT = 2;
    private static final int PROTOCOL = 1;
    private static final int DESTINATION_PORT = 3;

    // Filter attributes that select which fields of each tuple to match.
    private static final int FILTER_ORIGINAL_FLAGS = 1;
    private static final int FILTER_REPLY_FLAGS = 2;
    private static final int BY_SOURCE = 1;
    private static final int BY_PROTOCOL = 1 << 3;

    // TCP protocol attributes.
    private static final int PROTOINFO_TCP = 1;
    private static final int STATE = 1;
    private static final byte TIME_WAIT = 7;
    private static final byte CLOSE = 8;

    private static final byte UDP = 17;
    private static final byte[] EMPTY = {};

    /**
     * Returns the attributes that make the kernel list only matching connections. Kernels before Linux 5.8 ignore them
     * and list everything.
     *
     * @param replyAddress the reply source address; pass it only if {@link #filtersByReplyAddress} is true
     */
    static byte[] filter(Optional<Inet4Address> replyAddress, boolean udpOnly) {
        if (replyAddress.isEmpty() && !udpOnly) {
            return EMPTY;
        }
        return concat(
                udpOnly ? nested(ORIGINAL, nested(TRANSPORT, attribute(PROTOCOL, new byte[] {UDP}))) : EMPTY,
                replyAddress
                        .map(address -> nested(REPLY, nested(ADDRESSES, attribute(SOURCE, address.getAddress()))))
                        .orElse(EMPTY),
                nested(
                        FILTER,
                        attribute(FILTER_ORIGINAL_FLAGS, udpOnly ? BY_PROTOCOL : 0),
                        attribute(FILTER_REPLY_FLAGS, replyAddress.isPresent() ? BY_SOURCE : 0)));
    }

    /**
     * Whether the kernel can filter by reply address. Some kernels before 5.16 list nothing when asked to. {@code
     * release} is the output of {@code uname -r}.
     */
    static boolean filtersByReplyAddress(String release) {
        return release.matches("(5\\.(1[6-9])|[6-9]\\.|[1-9]\\d+\\.).*");
    }

    /**
     * Returns the attributes that identify this entry to the kernel by its reply tuple. Since the listing, the client
     * may have opened a new connection from the same port to another task. That connection has the same original tuple,
     * and often the same ID, so neither can serve as the key.
     */
    byte[] key() {
        return concat(
                nested(REPLY, bytes(tuple(REPLY))),
                find(attributes, ZONE).map(zone -> attribute(ZONE, bytes(zone))).orElse(EMPTY));
    }

    InetAddress replyAddress() {
        return address(REPLY, SOURCE, IPV6_SOURCE);
    }

    InetAddress originalDestination() {
        return address(ORIGINAL, DESTINATION, IPV6_DESTINATION);
    }

    boolean isUdp() {
        return transport(PROTOCOL).filter(number -> number.get(0) == UDP).isPresent();
    }

    /** Whether both sides have closed the connection or one has reset it; empty if it is not TCP. */
    Optional<Boolean> isClosed() {
        return find(attributes, PROTOINFO)
                .flatMap(info -> find(info, PROTOINFO_TCP))
                .flatMap(info -> find(info, STATE))
                .map(state -> state.get(0) == TIME_WAIT || state.get(0) == CLOSE);
    }

    /** Returns the port that the client sends to; empty if the protocol has no ports. */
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
