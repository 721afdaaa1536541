package io.stackctl.node.dataplane.dns;

import io.netty.channel.EventLoop;
import io.stackctl.node.dataplane.dns.DnsTable.ExternalDns;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.wire.retry.Deadline;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Forwards queries to upstream DNS servers. Each query uses its own connected socket, so the kernel drops packets from
 * other sources, a spoofer must guess the port as well as the ID, and an unreachable server is detected immediately.
 */
final class Upstream {
    private final EventLoops loops;
    private final DnsSettings settings;
    private final ResolvConf resolvConf;
    private final Supplier<List<InetAddress>> engineResolvers;
    private final UpstreamHealth health;
    private final SecureRandom random = new SecureRandom();
    private final FairLimit inFlight;

    /** Servers that recently failed to respond, with the time until which other servers are tried first. */
    private final Map<InetSocketAddress, Deadline> penalties = new ConcurrentHashMap<>();

    /** Our own listening addresses. Forwarding to them would loop. */
    private volatile Set<InetAddress> ownAddresses = Set.of();

    Upstream(EventLoops loops, DnsSettings settings, Supplier<List<InetAddress>> engineResolvers) {
        this.engineResolvers = engineResolvers;
        this.loops = loops;
        this.settings = settings;
        this.inFlight = new FairLimit(settings.queriesInFlight());
        this.resolvConf = new ResolvConf(settings.resolvConf(), DnsLimits.RESOLV_CONF_INTERVAL);
        this.health = new UpstreamHealth(() -> servers(new ExternalDns.HostResolvers()), settings.upstreamTimeout());
    }

    void exclude(Set<InetAddress> addresses) {
        ownAddresses = Set.copyOf(addresses);
    }

    /**
     * Forwards the query and delivers exactly one response on the given loop: the server's response, or SERVFAIL if no
     * server responded, there is no server, or too many queries are pending.
     *
     * @param stack the stack whose share of the limit on pending queries this query counts against
     * @param retryOverTcp whether to fetch a truncated response again over TCP
     */
    void forward(
            String stack,
            InetAddress client,
            Query query,
            ExternalDns externalDns,
            boolean retryOverTcp,
            EventLoop loop,
            Consumer<byte[]> response) {
        List<InetSocketAddress> servers = servers(externalDns);
        if (servers.isEmpty()) {
            response.accept(Messages.empty(query, errorCode(externalDns)));
            return;
        }
        var permit = inFlight.tryAcquire(stack, client);
        if (permit.isEmpty()) {
            response.accept(Messages.empty(query, ResponseCode.SERVER_FAILURE));
            return;
        }
        var exchange = new Exchange(this, query, servers, retryOverTcp, loop, reply -> {
            permit.get().close();
            response.accept(reply);
        });
        exchange.start();
    }

    private static ResponseCode errorCode(ExternalDns externalDns) {
        return switch (externalDns) {
            case ExternalDns.NoResolver() -> ResponseCode.REFUSED;
            case ExternalDns.HostResolvers() -> ResponseCode.SERVER_FAILURE;
            case ExternalDns.Servers _ -> ResponseCode.SERVER_FAILURE;
        };
    }

    private List<InetSocketAddress> servers(ExternalDns externalDns) {
        List<InetAddress> addresses = switch (externalDns) {
            case ExternalDns.HostResolvers() -> {
                var engineServers = engineResolvers.get();
                yield ownAddresses.containsAll(engineServers) ? resolvConf.servers() : engineServers;
            }
            case ExternalDns.Servers(var configured) -> configured;
            case ExternalDns.NoResolver() -> List.of();
        };
        penalties.values().removeIf(Deadline::hasExpired);
        // A snapshot, so that the order cannot change during the sort.
        var penalized = Set.copyOf(penalties.keySet());
        return addresses.stream()
                .filter(address -> !ownAddresses.contains(address))
                .limit(DnsLimits.MAX_UPSTREAM_SERVERS)
                .map(address -> new InetSocketAddress(address, settings.upstreamPort()))
                .sorted(Comparator.comparing(penalized::contains))
                .toList();
    }

    void markResponsive(InetSocketAddress server) {
        penalties.remove(server);
        health.markResponsive(server);
    }

    void markUnresponsive(InetSocketAddress server) {
        health.markUnresponsive(server);
        penalties.put(server, Deadline.after(DnsLimits.UPSTREAM_PENALTY));
    }

    UpstreamHealth health() {
        return health;
    }

    int newId() {
        return random.nextInt(0x10000);
    }

    EventLoops loops() {
        return loops;
    }

    DnsSettings settings() {
        return settings;
    }
}
