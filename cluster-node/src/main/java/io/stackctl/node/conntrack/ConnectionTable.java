package io.stackctl.node.conntrack;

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

/** What the kernel remembers of connections: they stay with the task that they were given, whatever the node's rules say later. */
public final class ConnectionTable implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionTable.class);

    /** So many addresses get a reading each, in which the kernel leaves out all others: that costs far less than to be told all of TCP. */
    private static final int MOST_READINGS = 4;

    private static final int TRIES = 3;
    private static final boolean BY_ANSWERS = Connection.filtersByAnswers(System.getProperty("os.version", ""));

    /** Kept open: who closes such a socket waits until the kernel has cleared up after the last change of rules. */
    private Optional<KernelConnections> kernel = Optional.empty();

    private String trouble = "";
    private boolean closed;

    /** Why the kernel does not let this process at its connections; empty where it does. */
    public static Optional<String> refusal() {
        try (var kernel = new KernelConnections()) {
            // A filter that next to nothing passes.
            kernel.list(KernelConnections.IPV6, Connection.filter(Optional.empty(), true), _ -> {});
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /**
     * What was remembered of them begins anew with the next packet. Where the kernel's list cannot be had, the log says so, and they stay
     * where they are.
     */
    public void forget(Collection<Connections> all) {
        var byAnswering = all.stream().collect(Collectors.groupingBy(Connections::answering));
        remove(
                byAnswering.keySet(),
                all.stream().allMatch(Connections::datagrams),
                connection -> byAnswering.getOrDefault(connection.answering(), List.of()).stream()
                        .anyMatch(some -> some.include(connection)));
    }

    /**
     * Forgets the closed connections of TCP that the kernel has led to these tasks.
     *
     * @return the tasks that have open ones
     */
    public Set<InetAddress> forgetClosed(Set<InetAddress> tasks) {
        var connected = new HashSet<InetAddress>();
        remove(tasks, false, connection -> {
            var task = connection.answering();
            var closed = task.equals(connection.asked()) ? Optional.<Boolean>empty() : connection.isClosed();
            if (closed.equals(Optional.of(false))) {
                connected.add(task);
            }
            return closed.orElse(false);
        });
        return connected;
    }

    /** {@code ended}: is asked of the connections that these addresses answer. */
    private synchronized void remove(Set<InetAddress> answering, boolean datagrams, Predicate<Connection> ended) {
        for (int tries = 1; tries <= TRIES && !closed; tries++) {
            try {
                removeOnce(answering, datagrams, ended);
                return;
            } catch (IOException failure) {
                // Half of an answer may be left in them.
                closeSockets();
                var words = String.valueOf(failure.getMessage());
                if (tries == TRIES && !words.equals(trouble)) {
                    LOG.warn("connections stay with tasks that have left: {}", words);
                    trouble = words;
                }
            }
        }
    }

    private void removeOnce(Set<InetAddress> answering, boolean datagrams, Predicate<Connection> ended)
            throws IOException {
        var ipv4 = answering.stream()
                .filter(Inet4Address.class::isInstance)
                .map(Inet4Address.class::cast)
                .toList();
        if (BY_ANSWERS && ipv4.size() <= (datagrams ? 1 : MOST_READINGS)) {
            for (var address : ipv4) {
                remove(KernelConnections.IPV4, Connection.filter(Optional.of(address), datagrams), answering, ended);
            }
        } else if (!ipv4.isEmpty()) {
            remove(KernelConnections.IPV4, Connection.filter(Optional.empty(), datagrams), answering, ended);
        }
        // Asked for one address of IPv6, many kernels list all connections but those that have it.
        if (ipv4.size() < answering.size()) {
            remove(KernelConnections.IPV6, Connection.filter(Optional.empty(), datagrams), answering, ended);
        }
    }

    private void remove(int family, byte[] filter, Set<InetAddress> answering, Predicate<Connection> ended)
            throws IOException {
        if (kernel.isEmpty()) {
            kernel = Optional.of(new KernelConnections());
        }
        var open = kernel.orElseThrow();
        var found = new ArrayList<byte[]>();
        open.list(family, filter, connection -> {
            if (answering.contains(connection.answering()) && ended.test(connection)) {
                found.add(connection.name());
            }
            if (found.size() == KernelConnections.REMOVED_AT_ONCE) {
                open.remove(family, found);
                found.clear();
            }
        });
        open.remove(family, found);
        trouble = "";
    }

    /** It forgets nothing afterwards. */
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
