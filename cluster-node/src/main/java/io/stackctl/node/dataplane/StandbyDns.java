package io.stackctl.node.dataplane;

import io.stackctl.node.dataplane.dns.DnsLimits;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.io.Listeners;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/*
 * The daemon keeps its sockets, so this works with a daemon of any version. An nftables table rewrites the port of each
 * UDP query after connection tracking has seen it, and the port of each response before connection tracking sees it.
 * Tracked flows are therefore unaffected, and switching in either direction loses no query. The diversion expires
 * unless it is renewed, in case this process dies.
 */
/** A second DNS server that takes the queries of this node's containers while the daemon restarts. */
public final class StandbyDns implements AutoCloseable {
    private static final int PORT = NodeNetwork.RESOLVER_PORT + 1;

    /**
     * The name has an underscore, because a daemon would remove a table with the prefix {@code stackctl-} as abandoned.
     */
    private static final String TABLE = "ip stackctl_dns";

    static final Duration EXPIRY = Duration.ofSeconds(10);
    static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(3);

    private final DnsServer server;
    private final HostProgram nft;
    private Set<InetAddress> diverted = Set.of();
    private Deadline nextRenewal = Deadline.expired();

    public StandbyDns(DnsServer server) throws IOException, InterruptedException {
        this.server = server;
        this.nft = HostProgram.find("nft").orElseThrow(() -> new IOException("nft is not installed"));
        awaitFreePort();
        // The drop rule is on the prerouting hook. On the input hook, the daemon would mistake it for a host firewall.
        apply("""
                table %1$s
                delete table %1$s
                table %1$s {
                  set served { type ipv4_addr; }
                  set diverted { type ipv4_addr; flags timeout; }
                  chain direct {
                    type filter hook prerouting priority -350;
                    ip daddr @served meta l4proto { tcp, udp } th dport %3$d drop
                  }
                  chain queries {
                    type filter hook input priority 1000;
                    ip daddr @diverted udp dport %2$d udp dport set %3$d
                  }
                  chain responses {
                    type filter hook output priority -350;
                    ip saddr @served udp sport %3$d udp sport set %2$d
                  }
                }
                """.formatted(TABLE, NodeNetwork.RESOLVER_PORT, PORT));
    }

    /** The standby of the previous restart may still be draining. One that stays longer also covers this restart. */
    private static void awaitFreePort() throws IOException, InterruptedException {
        var deadline = Deadline.after(DnsLimits.UPSTREAM_TIMEOUT.multipliedBy(2));
        while (countSockets(PORT).orElse(0L) > 0) {
            if (deadline.hasExpired()) {
                throw new IOException("UDP port " + PORT + " is in use");
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** Serves the names of this state. Call it at least every few seconds to renew the diversion of queries. */
    public void serve(DesiredNodeState state) throws IOException {
        server.use(new NodeDnsDirectory(state, NodeClients.NONE.next(state)));
        var gateways = new HashSet<InetAddress>();
        LocalPortFilter.apply(state).networks().values().forEach(network -> gateways.add(Inet.of(network.gateway())));
        var _ = server.listenOn(gateways, PORT);
        if (diverted.equals(server.listening()) && !nextRenewal.hasExpired()) {
            return;
        }
        diverted = server.listening();
        nextRenewal = Deadline.after(RENEWAL_INTERVAL);
        apply("flush set " + TABLE + " diverted\n"
                + diverted.stream()
                        .map(address ->
                                "add element %1$s served { %2$s }\nadd element %1$s diverted { %2$s timeout %3$ds }\n"
                                        .formatted(TABLE, address.getHostAddress(), EXPIRY.toSeconds()))
                        .collect(Collectors.joining()));
    }

    /** Whether the daemon listens on as many addresses as this server; false if that is unknown. */
    public boolean daemonListens() throws IOException {
        return countSockets(NodeNetwork.RESOLVER_PORT)
                .filter(count -> count >= diverted.size())
                .isPresent();
    }

    /** Sends new queries to the daemon again, and waits for pending responses from upstream resolvers. */
    public void drain() throws IOException, InterruptedException {
        apply("flush set " + TABLE + " diverted\n");
        TimeUnit.NANOSECONDS.sleep(DnsLimits.UPSTREAM_TIMEOUT.toNanos());
    }

    /** A server binds both protocols on each address, so TCP serves on a kernel that does not list UDP sockets. */
    private static Optional<Long> countSockets(int port) throws IOException {
        try (var sockets = new Listeners()) {
            var udp = sockets.udp();
            return (udp.isPresent() ? udp : sockets.tcp())
                    .map(found -> found.stream()
                            .filter(socket -> socket.port() == port)
                            .count());
        }
    }

    private void apply(String statements) throws IOException {
        var _ = nft.run(statements, "-f", "-");
    }

    @Override
    public void close() throws IOException {
        apply("delete table " + TABLE + "\n");
    }
}
