package io.stackctl.node.dataplane.conntrack;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel's connection tracking table. An entry keeps a connection pinned to its task, even after the node's rules
 * change.
 */
public final class ConnectionTable implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionTable.class);

    /**
     * Up to this many addresses get one filtered listing each, which is far cheaper than listing all TCP connections.
     */
    private static final int MAX_FILTERED_LISTINGS = 4;

    private static final int MAX_ATTEMPTS = 3;
    private static final boolean FILTERS_BY_REPLY_ADDRESS =
            Connection.filtersByReplyAddress(System.getProperty("os.version", ""));

    /** Kept open, because closing such a socket blocks until the kernel has cleaned up after the last rule change. */
    private Optional<KernelConnections> kernel = Optional.empty();

    private String lastError = "";
    private boolean closed;

    /** Returns why the kernel denies this process access to connection tracking, or empty if it has access. */
    public static Optional<String> accessError() {
        try (var kernel = new KernelConnections()) {
            // List only UDP over IPv6, which matches almost nothing and so keeps the test cheap.
            kernel.list(KernelConnections.IPV6, Connection.filter(Optional.empty(), true), _ -> {});
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /**
     * Deletes the matching entries, so that the next packet is routed afresh. If the kernel's list cannot be read, logs
     * a warning and leaves the entries.
     */
    public void delete(Collection<ConnectionSelector> selectors) {
        var byReplyAddress = selectors.stream().collect(Collectors.groupingBy(ConnectionSelector::replyAddress));
        remove(
                byReplyAddress.keySet(),
                selectors.stream().allMatch(ConnectionSelector::udpOnly),
                connection -> byReplyAddress.getOrDefault(connection.replyAddress(), List.of()).stream()
                        .anyMatch(selector -> selector.matches(connection)));
    }

    /**
     * Deletes the entries of closed TCP connections that the kernel routed to these tasks.
     *
     * @return the tasks that still have open connections
     */
    public Set<InetAddress> deleteClosed(Set<InetAddress> tasks) {
        var connected = new HashSet<InetAddress>();
        remove(tasks, false, connection -> {
            var task = connection.replyAddress();
            var closed =
                    task.equals(connection.originalDestination()) ? Optional.<Boolean>empty() : connection.isClosed();
            if (closed.equals(Optional.of(false))) {
                connected.add(task);
            }
            return closed.orElse(false);
        });
        return connected;
    }

    /** {@code shouldDelete} selects which of the connections served by these addresses to delete. */
    private synchronized void remove(
            Set<InetAddress> replyAddresses, boolean udpOnly, Predicate<Connection> shouldDelete) {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS && !closed; attempt++) {
            try {
                removeOnce(replyAddresses, udpOnly, shouldDelete);
                return;
            } catch (IOException failure) {
                // The sockets may still hold part of a response.
                closeSockets();
                var text = String.valueOf(failure.getMessage());
                if (attempt == MAX_ATTEMPTS && !text.equals(lastError)) {
                    LOG.warn(
                            "cannot delete connection tracking entries, so connections stay pinned to removed tasks: {}",
                            text);
                    lastError = text;
                }
            }
        }
    }

    private void removeOnce(Set<InetAddress> replyAddresses, boolean udpOnly, Predicate<Connection> shouldDelete)
            throws IOException {
        var ipv4 = replyAddresses.stream()
                .filter(Inet4Address.class::isInstance)
                .map(Inet4Address.class::cast)
                .toList();
        if (FILTERS_BY_REPLY_ADDRESS && ipv4.size() <= (udpOnly ? 1 : MAX_FILTERED_LISTINGS)) {
            for (var address : ipv4) {
                remove(
                        KernelConnections.IPV4,
                        Connection.filter(Optional.of(address), udpOnly),
                        replyAddresses,
                        shouldDelete);
            }
        } else if (!ipv4.isEmpty()) {
            remove(KernelConnections.IPV4, Connection.filter(Optional.empty(), udpOnly), replyAddresses, shouldDelete);
        }
        // When filtering by an IPv6 address, many kernels list all connections except the matching ones, so IPv6 is
        // listed without an address filter.
        if (ipv4.size() < replyAddresses.size()) {
            remove(KernelConnections.IPV6, Connection.filter(Optional.empty(), udpOnly), replyAddresses, shouldDelete);
        }
    }

    private void remove(int family, byte[] filter, Set<InetAddress> replyAddresses, Predicate<Connection> shouldDelete)
            throws IOException {
        if (kernel.isEmpty()) {
            kernel = Optional.of(new KernelConnections());
        }
        var conntrack = kernel.orElseThrow();
        var batch = new ArrayList<byte[]>();
        conntrack.list(family, filter, connection -> {
            if (replyAddresses.contains(connection.replyAddress()) && shouldDelete.test(connection)) {
                batch.add(connection.key());
            }
            if (batch.size() == KernelConnections.MAX_REMOVE_BATCH) {
                conntrack.remove(family, batch);
                batch.clear();
            }
        });
        conntrack.remove(family, batch);
        lastError = "";
    }

    /** Closes the sockets. No entries are deleted afterwards. */
    @Override
    public synchronized void close() {
        closed = true;
        closeSockets();
    }

    private void closeSockets() {
        kernel.ifPresent(KernelConnections::close);
        kernel = Optional.empty();
    }
}
