package io.stackctl.node.dataplane.dns;

import io.stackctl.cluster.reason.Advice;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Detects from the containers' queries whether the host's resolvers have stopped responding. It sends probe queries
 * only while all resolvers are unresponsive. Resolvers that have never responded are neither probed nor reported as a
 * problem, because a host without internet access often lists resolvers that it cannot reach. Thread-safe.
 */
final class UpstreamHealth {
    /** Asks for the root's name servers without recursion, which a resolver answers or refuses by itself. */
    private static final byte[] PROBE = {0x53, 0x43, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0, 1};

    private final Supplier<List<InetSocketAddress>> servers;
    private final Duration timeout;
    private final Set<InetSocketAddress> unresponsive = ConcurrentHashMap.newKeySet();
    private volatile boolean everResponded;

    /** {@code servers} supplies the host's resolvers. Those that a service names for itself are ignored. */
    UpstreamHealth(Supplier<List<InetSocketAddress>> servers, Duration timeout) {
        this.servers = servers;
        this.timeout = timeout;
    }

    void markResponsive(InetSocketAddress server) {
        unresponsive.remove(server);
        if (!everResponded && servers.get().contains(server)) {
            everResponded = true;
        }
    }

    void markUnresponsive(InetSocketAddress server) {
        if (servers.get().contains(server)) {
            unresponsive.add(server);
        }
    }

    /**
     * Describes the problem if all resolvers have stopped responding. Blocks while it probes. Throws if they are
     * unresponsive and have never responded.
     */
    Optional<Advice> problem() throws IOException {
        var current = servers.get();
        unresponsive.retainAll(current);
        if (current.isEmpty()) {
            return everResponded
                    ? Optional.of(
                            Advice.of("the host no longer has a DNS server", "add a nameserver to /etc/resolv.conf"))
                    : Optional.empty();
        }
        if (!unresponsive.containsAll(current)) {
            return Optional.empty();
        }
        if (!everResponded) {
            // Reset, so that the next check throws only if more queries fail.
            unresponsive.clear();
            throw new IOException("the host's DNS servers have not responded since the daemon started");
        }
        for (var server : current) {
            if (responds(server)) {
                unresponsive.remove(server);
                return Optional.empty();
            }
        }
        return Optional.of(Advice.of(
                "the host's DNS servers no longer respond ("
                        + current.stream()
                                .map(server -> server.getAddress().getHostAddress())
                                .sorted()
                                .collect(Collectors.joining(", "))
                        + "), so tasks cannot resolve external names",
                "check the servers and the host's firewall"));
    }

    private boolean responds(InetSocketAddress server) {
        try (var socket = new DatagramSocket()) {
            socket.connect(server);
            socket.setSoTimeout((int) timeout.toMillis());
            socket.send(new DatagramPacket(PROBE, PROBE.length));
            socket.receive(new DatagramPacket(new byte[PROBE.length], PROBE.length));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
