package io.stackctl.node.conntrack;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the kernel remembers of connections: they stay with the task that they were given, whatever the node's rules say later. */
public final class ConnectionTable implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionTable.class);

    /** Kept open: who closes such a socket waits until the kernel has cleared up after the last change of rules. */
    private Optional<KernelConnections> kernel = Optional.empty();

    private String trouble = "";

    /**
     * What was remembered of them begins anew with the next packet. However many are given, the kernel's list is read once for IPv4 and once
     * for IPv6. Where it cannot be had, the log says so, and connections stay until their time is up.
     */
    public synchronized void forget(Collection<Connections> all) {
        if (all.isEmpty()) {
            return;
        }
        var ofIpv4 = all.stream().collect(Collectors.partitioningBy(some -> some.answering() instanceof Inet4Address));
        try {
            forget(KernelConnections.IPV4, ofIpv4.getOrDefault(true, List.of()));
            forget(KernelConnections.IPV6, ofIpv4.getOrDefault(false, List.of()));
            trouble = "";
        } catch (IOException failure) {
            // Half of an answer may be left in its sockets.
            close();
            var words = String.valueOf(failure.getMessage());
            if (!words.equals(trouble)) {
                LOG.warn("connections stay with tasks that have left: {}", words);
                trouble = words;
            }
        }
    }

    private void forget(int family, List<Connections> all) throws IOException {
        if (all.isEmpty()) {
            return;
        }
        if (kernel.isEmpty()) {
            kernel = Optional.of(new KernelConnections());
        }
        var open = kernel.orElseThrow();
        var byAnswering = all.stream().collect(Collectors.groupingBy(Connections::answering));
        var found = new ArrayList<byte[]>();
        var filter = Connection.filter(single(byAnswering), all.stream().allMatch(Connections::datagrams));
        open.list(family, filter, connection -> {
            var wanted = byAnswering.get(connection.answering());
            if (wanted != null && wanted.stream().anyMatch(some -> some.include(connection))) {
                found.add(connection.name());
            }
            if (found.size() == KernelConnections.REMOVED_AT_ONCE) {
                open.remove(family, found);
                found.clear();
            }
        });
        open.remove(family, found);
    }

    /** The one address that answers all of them. None of IPv6: many kernels list all connections but those that have it. */
    private static Optional<Inet4Address> single(Map<InetAddress, List<Connections>> byAnswering) {
        return byAnswering.size() == 1 && byAnswering.keySet().iterator().next() instanceof Inet4Address address
                ? Optional.of(address)
                : Optional.empty();
    }

    /** It may be used again afterwards. */
    @Override
    public synchronized void close() {
        kernel.ifPresent(KernelConnections::close);
        kernel = Optional.empty();
    }
}
