package io.stackctl.node.conntrack;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/** The two things that are asked of the kernel's connection tracking: to list connections, and to remove some. For one thread at a time. */
final class KernelConnections implements AutoCloseable {
    static final int IPV4 = 2;
    static final int IPV6 = 10;

    /** The kernel answers for each that has ended by itself, and a socket holds only so many answers. */
    static final int REMOVED_AT_ONCE = 64;

    private static final int LIST = 0x101;
    private static final int REMOVE = 0x102;

    /** No error, a connection that has ended by itself, and one that a network card has taken over. */
    private static final Set<Integer> HARMLESS = Set.of(0, 2, 16);

    private final NetlinkSocket listing;
    /** Another one, since connections are removed while the list is still read. */
    private final NetlinkSocket removing;

    /** Hears of each connection. */
    interface Reader {
        void read(Connection connection) throws IOException;
    }

    KernelConnections() throws IOException {
        listing = new NetlinkSocket();
        try {
            removing = new NetlinkSocket();
        } catch (IOException failure) {
            listing.close();
            throw failure;
        }
    }

    /** {@code filter}: of {@link Connection#filter}. */
    @SuppressWarnings("ThreadPriorityCheck") // Nothing depends on who runs next.
    void list(int family, byte[] filter, Reader reader) throws IOException {
        listing.send(ByteBuffer.wrap(NetlinkMessages.request(LIST, NetlinkMessages.DUMP, 0, family, filter)));
        while (true) {
            for (var part = listing.receive(); part.hasRemaining(); ) {
                var message = NetlinkMessages.next(part);
                if (message.isLast()) {
                    require(message.errno() == 0, "list connections", message);
                    return;
                }
                reader.read(new Connection(message.attributes()));
            }
            // Nothing here ever waits, so a virtual thread would keep its carrier to the end of the list.
            if (Thread.currentThread().isVirtual()) {
                Thread.yield();
            }
        }
    }

    /** {@code names}: of {@link Connection#name}, at most {@link #REMOVED_AT_ONCE}. Those that have ended meanwhile are passed over. */
    void remove(int family, List<byte[]> names) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        int last = names.size() - 1;
        var requests = new byte[names.size()][];
        for (int i = 0; i <= last; i++) {
            int flags = i == last ? NetlinkMessages.ACKNOWLEDGE : 0;
            requests[i] = NetlinkMessages.request(REMOVE, flags, i, family, names.get(i));
        }
        removing.send(ByteBuffer.wrap(NetlinkMessages.joined(requests)));
        for (int answered = -1; answered != last; ) {
            var answer = NetlinkMessages.next(removing.receive());
            require(HARMLESS.contains(answer.errno()), "remove a connection", answer);
            answered = answer.sequence();
        }
    }

    private static void require(boolean done, String what, NetlinkMessages.Message answer) throws IOException {
        if (!done) {
            throw new IOException("the kernel refused to " + what + " with errno " + answer.errno()
                    + "; that takes its module nf_conntrack_netlink, and a daemon with CAP_NET_ADMIN");
        }
    }

    @Override
    public void close() {
        listing.close();
        removing.close();
    }
}
