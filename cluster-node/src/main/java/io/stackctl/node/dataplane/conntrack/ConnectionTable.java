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
    private static final int MOST_READINGS = 4;

    private static final int TRIES = 3;
    private static final boolean FILTERS_BY_REPLY_ADDRESS =
            Connection.filtersByReplyAddress(System.getProperty("os.version", ""));

    /** Kept open, because closing such a socket blocks until the kernel has cleaned up after the last rule change. */
    private Optional<KernelConnections> kernel = Optional.empty();

    private String problem = "";
    private boolean closed;

    /** Returns why the kernel denies this process access to connection tracking, or empty if it has access. */
    public static Optional<String> refusal() {
        try (var kernel = new KernelConnections()) {
            // A filter that matches almost nothing.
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
    public void forget(Collection<ConnectionSelector> all) {
        var byReplyAddress = all.stream().collect(Collectors.groupingBy(ConnectionSelector::replyAddress));
        remove(
                byReplyAddress.keySet(),
                all.stream().allMatch(ConnectionSelector::datagrams),
                connection -> byReplyAddress.getOrDefault(connection.replyAddress(), List.of()).stream()
                        .anyMatch(some -> some.include(connection)));
    }

    /**
     * Deletes the entries of closed TCP connections that the kernel routed to these tasks.
     *
     * @return the tasks that still have open connections
     */
    public Set<InetAddress> forgetClosed(Set<InetAddress> tasks) {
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

    /** {@code ended} selects which of the connections served by these addresses to delete. */
    private synchronized void remove(Set<InetAddress> replyAddresses, boolean datagrams, Predicate<Connection> ended) {
        for (int tries = 1; tries <= TRIES && !closed; tries++) {
            try {
                removeOnce(replyAddresses, datagrams, ended);
                return;
            } catch (IOException failure) {
                // The sockets may still hold part of a response.
                closeSockets();
                var text = String.valueOf(failure.getMessage());
                if (tries == TRIES && !text.equals(problem)) {
                    LOG.warn(
                            "cannot delete connection tracking entries, so connections stay pinned to removed tasks: {}",
                            text);
                    problem = text;
                }
            }
        }
    }

    private void removeOnce(Set<InetAddress> replyAddresses, boolean datagrams, Predicate<Connection> ended)
            throws IOException {
        var ipv4 = replyAddresses.stream()
                .filter(Inet4Address.class::isInstance)
                .map(Inet4Address.class::cast)
                .toList();
        if (FILTERS_BY_REPLY_ADDRESS && ipv4.size() <= (datagrams ? 1 : MOST_READINGS)) {
            for (var address : ipv4) {
                remove(
                        KernelConnections.IPV4,
                        Connection.filter(Optional.of(address), datagrams),
                        replyAddresses,
                        ended);
            }
        } else if (!ipv4.isEmpty()) {
            remove(KernelConnections.IPV4, Connection.filter(Optional.empty(), datagrams), replyAddresses, ended);
        }
        // When filtering by an IPv6 address, many kernels list all connections except the matching ones.
        if (ipv4.size() < replyAddresses.size()) {
            remove(KernelConnections.IPV6, Connection.filter(Optional.empty(), datagrams), replyAddresses, ended);
        }
    }

    private void remove(int family, byte[] filter, Set<InetAddress> replyAddresses, Predicate<Connection> ended)
            throws IOException {
        if (kernel.isEmpty()) {
            kernel = Optional.of(new KernelConnections());
        }
        var open = kernel.orElseThrow();
        var found = new ArrayList<byte[]>();
        open.list(family, filter, connection -> {
            if (replyAddresses.contains(connection.replyAddress()) && ended.test(connection)) {
                found.add(connection.name());
            }
            if (found.size() == KernelConnections.REMOVED_AT_ONCE) {
                open.remove(family, found);
                found.clear();
            }
        });
        open.remove(family, found);
        problem = "";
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
