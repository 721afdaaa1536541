package io.stackctl.node.io;

import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * The tables in /proc/net would cost milliseconds for each read, because the kernel walks the connections of the whole
 * host to print them. They also do not show whether a listener on :: accepts IPv4.
 */
/** Asks sock_diag(7) for the listening sockets in the network namespace of the thread that creates it. Not thread-safe. */
public final class Listeners implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int IPPROTO_TCP = 6;
    private static final int IPPROTO_UDP = 17;

    /** Masks of socket states. */
    private static final int LISTENING = 1 << 10;

    private static final int UNCONNECTED = 1 << 7;

    /** The size of {@code inet_diag_req_v2}. */
    private static final int REQUEST_BYTES = 56;

    /** The size of {@code inet_diag_msg}, and the places of its fields. Attributes follow it. */
    private static final int SOCKET_BYTES = 72;

    private static final int PORT_OFFSET = 4;
    private static final int ADDRESS_OFFSET = 8;
    private static final int INET_DIAG_SKV6ONLY = 11;

    /** The kernel runs modprobe for each request whose module is missing, so such a request is rarely repeated. */
    private static final Duration MISSING_MODULE_PAUSE = Duration.ofMinutes(1);

    private static final Map<Integer, Deadline> NEXT_ATTEMPTS = new ConcurrentHashMap<>();

    private final NetlinkSocket socket;

    /** {@code ipv6Only} is set for an IPv6 socket that refuses IPv4 clients. */
    public record Listener(InetAddress address, int port, boolean ipv6Only) {
        public boolean acceptsEveryIpv4Address() {
            return address.isAnyLocalAddress() && (address instanceof Inet4Address || !ipv6Only);
        }
    }

    /** @throws IOException if the kernel has no socket diagnostics at all */
    public Listeners() throws IOException {
        socket = new NetlinkSocket(NetlinkSocket.SOCK_DIAG);
    }

    /** Returns the TCP listeners; empty if they are unknown, because the kernel lacks the tcp_diag module. */
    public Optional<List<Listener>> tcp() throws IOException {
        return list(IPPROTO_TCP, LISTENING);
    }

    /** Returns the UDP sockets that have no peer; empty if they are unknown, because the kernel lacks the udp_diag module. */
    public Optional<List<Listener>> udp() throws IOException {
        return list(IPPROTO_UDP, UNCONNECTED);
    }

    Optional<List<Listener>> list(int protocol, int states) throws IOException {
        if (!NEXT_ATTEMPTS.getOrDefault(protocol, Deadline.expired()).hasExpired()) {
            return Optional.empty();
        }
        var found = new ArrayList<Listener>();
        // Most programs open their IPv4 socket first, so this order does not show their IPv6 socket alone.
        for (int family : List.of(AF_INET6, AF_INET)) {
            int errno = dump(family, protocol, states, found);
            if (errno == Libc.ENOENT) {
                if (NEXT_ATTEMPTS.put(protocol, Deadline.after(MISSING_MODULE_PAUSE)) == null) {
                    LOG.warn(
                            "The kernel module {} is missing, so this node cannot see on which ports its tasks listen. Install the module, or reboot if the kernel was upgraded.",
                            protocol == IPPROTO_UDP ? "udp_diag" : "tcp_diag");
                }
                return Optional.empty();
            }
            if (errno != 0) {
                throw new IOException("the kernel refused to list sockets (errno " + errno + ")");
            }
        }
        return Optional.of(List.copyOf(found));
    }

    /** Adds the sockets to {@code found}, and returns the error number with which the response ends. */
    private int dump(int family, int protocol, int states, List<Listener> found) throws IOException {
        byte[] request = NetlinkMessages.nativeOrderBuffer(REQUEST_BYTES)
                .put((byte) family)
                .put((byte) protocol)
                .putShort((short) 0)
                .putInt(states)
                .array();
        socket.send(ByteBuffer.wrap(NetlinkMessages.request(SOCK_DIAG_BY_FAMILY, NetlinkMessages.DUMP, 0, request)));
        while (true) {
            for (ByteBuffer part = socket.receive(); part.hasRemaining(); ) {
                var message = NetlinkMessages.next(part);
                if (message.isLast()) {
                    return message.errno();
                }
                found.add(listener(family, message));
            }
        }
    }

    private static Listener listener(int family, NetlinkMessages.Message message) throws IOException {
        byte[] body = NetlinkMessages.bytes(message.body());
        var address = new byte[family == AF_INET ? 4 : 16];
        // The port and the address are in network byte order.
        var fields = ByteBuffer.wrap(body).get(ADDRESS_OFFSET, address);
        boolean ipv6Only = NetlinkMessages.find(message.attributesAfter(SOCKET_BYTES), INET_DIAG_SKV6ONLY)
                .filter(value -> value.get(0) != 0)
                .isPresent();
        return new Listener(
                InetAddress.getByAddress(address), Short.toUnsignedInt(fields.getShort(PORT_OFFSET)), ipv6Only);
    }

    @Override
    public void close() {
        socket.close();
    }
}
