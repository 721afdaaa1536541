package io.stackctl.node.dataplane.conntrack;

import io.stackctl.node.io.NetlinkMessages;
import io.stackctl.node.io.NetlinkSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/** Lists and deletes connection tracking entries over netlink. Not thread-safe. */
final class KernelConnections implements AutoCloseable {
    static final int IPV4 = 2;
    static final int IPV6 = 10;

    /**
     * Batches are small because the kernel returns an error for each entry that has already expired, and a socket
     * buffers only a limited number of responses.
     */
    static final int MAX_REMOVE_BATCH = 64;

    private static final int LIST = 0x101;
    private static final int REMOVE = 0x102;

    /** Success, an entry that has already expired, and an entry offloaded to a network card. */
    private static final Set<Integer> IGNORED_ERRNOS = Set.of(0, 2, 16);

    private final NetlinkSocket listSocket;
    /** A second socket, because entries are deleted while the list is still being read. */
    private final NetlinkSocket removeSocket;

    /** Receives each listed connection. */
    interface Reader {
        void read(Connection connection) throws IOException;
    }

    KernelConnections() throws IOException {
        listSocket = new NetlinkSocket(NetlinkSocket.NETFILTER);
        try {
            removeSocket = new NetlinkSocket(NetlinkSocket.NETFILTER);
        } catch (IOException failure) {
            listSocket.close();
            throw failure;
        }
    }

    /** {@code filter} comes from {@link Connection#filter}. */
    @SuppressWarnings("ThreadPriorityCheck") // Correctness does not depend on scheduling.
    void list(int family, byte[] filter, Reader reader) throws IOException {
        listSocket.send(ByteBuffer.wrap(NetlinkMessages.request(LIST, NetlinkMessages.DUMP, 0, family, filter)));
        while (true) {
            for (var part = listSocket.receive(); part.hasRemaining(); ) {
                var message = NetlinkMessages.next(part);
                if (message.isLast()) {
                    require(message.errno() == 0, "list connections", message);
                    return;
                }
                reader.read(new Connection(message.attributes()));
            }
            // Nothing here blocks, so a virtual thread would otherwise hold its carrier until the end of the list.
            if (Thread.currentThread().isVirtual()) {
                Thread.yield();
            }
        }
    }

    /**
     * {@code keys} holds at most {@link #MAX_REMOVE_BATCH} results of {@link Connection#key}. Entries that have
     * expired meanwhile are skipped.
     */
    void remove(int family, List<byte[]> keys) throws IOException {
        if (keys.isEmpty()) {
            return;
        }
        int last = keys.size() - 1;
        var requests = new byte[keys.size()][];
        for (int i = 0; i <= last; i++) {
            int flags = i == last ? NetlinkMessages.ACKNOWLEDGE : 0;
            requests[i] = NetlinkMessages.request(REMOVE, flags, i, family, keys.get(i));
        }
        removeSocket.send(ByteBuffer.wrap(NetlinkMessages.concat(requests)));
        for (int acknowledged = -1; acknowledged != last; ) {
            var response = NetlinkMessages.next(removeSocket.receive());
            require(IGNORED_ERRNOS.contains(response.errno()), "remove a connection", response);
            acknowledged = response.sequence();
        }
    }

    private static void require(boolean succeeded, String action, NetlinkMessages.Message response) throws IOException {
        if (!succeeded) {
            throw new IOException("the kernel refused to " + action + " (errno " + response.errno()
                    + "); this requires the nf_conntrack_netlink kernel module and a daemon with CAP_NET_ADMIN");
        }
    }

    @Override
    public void close() {
        listSocket.close();
        removeSocket.close();
    }
}
