package io.stackctl.node.agent.process;

import io.stackctl.node.io.NetlinkSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.Set;

/** Asks sock_diag(7) which TCP listeners refuse IPv4. The tables in /proc do not show that, and a test connection would reach the program. */
final class Ipv6OnlyListeners {
    private static final int HEADER_BYTES = 16;
    private static final int TYPE_OFFSET = 4;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short REQUEST_DUMP = 0x301;

    /** The size of {@code inet_diag_req_v2}, and the values of its fields. */
    private static final int REQUEST_BYTES = 56;

    private static final byte AF_INET6 = 10;
    private static final byte IPPROTO_TCP = 6;
    private static final int LISTENING = 1 << 10;

    /** The size of {@code inet_diag_msg}, and the place of the socket's inode in it. Attributes follow it. */
    private static final int SOCKET_BYTES = 72;

    private static final int INODE_OFFSET = 68;
    private static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final short INET_DIAG_SKV6ONLY = 11;

    private Ipv6OnlyListeners() {}

    /** Returns the inodes of those sockets in the process's network namespace. Empty if the kernel does not tell. */
    static Set<Long> of(long pid) {
        try {
            return NetworkNamespace.call(pid, Ipv6OnlyListeners::list);
        } catch (IOException _) {
            return Set.of();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Set.of();
        }
    }

    private static Set<Long> list() throws IOException {
        var inodes = new HashSet<Long>();
        try (var socket = new NetlinkSocket(NetlinkSocket.SOCK_DIAG)) {
            socket.send(request());
            while (true) {
                ByteBuffer part = socket.receive();
                for (int start = 0; start < part.limit(); start += aligned(part.getInt(start))) {
                    // Any other message ends the list or reports an error.
                    if (part.getShort(start + TYPE_OFFSET) != SOCK_DIAG_BY_FAMILY) {
                        return inodes;
                    }
                    if (isIpv6Only(part, start)) {
                        inodes.add(Integer.toUnsignedLong(part.getInt(start + HEADER_BYTES + INODE_OFFSET)));
                    }
                }
            }
        }
    }

    private static ByteBuffer request() {
        var request = ByteBuffer.allocate(HEADER_BYTES + REQUEST_BYTES).order(ByteOrder.nativeOrder());
        request.putInt(request.capacity()).putShort(SOCK_DIAG_BY_FAMILY).putShort(REQUEST_DUMP);
        request.position(HEADER_BYTES)
                .put(AF_INET6)
                .put(IPPROTO_TCP)
                .putShort((short) 0)
                .putInt(LISTENING);
        return request.clear();
    }

    private static boolean isIpv6Only(ByteBuffer part, int message) {
        int end = message + part.getInt(message);
        for (int start = message + HEADER_BYTES + SOCKET_BYTES;
                start < end;
                start += aligned(Short.toUnsignedInt(part.getShort(start)))) {
            if (part.getShort(start + Short.BYTES) == INET_DIAG_SKV6ONLY) {
                return part.get(start + ATTRIBUTE_HEADER_BYTES) != 0;
            }
        }
        return false;
    }

    private static int aligned(int length) {
        return Math.ceilDiv(length, Integer.BYTES) * Integer.BYTES;
    }
}
