package io.stackctl.node.dataplane.dns;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.dns.DnsListener.Bound;
import io.stackctl.node.io.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A node's DNS server. It listens on the gateway of each bridge, identifies a container by its source address, and
 * resolves the names on that container's networks. Other queries are forwarded to the host's resolvers.
 *
 * <p>{@link #use} may be called from any thread at any time. {@link #listenOn} and {@link #close} block on sockets:
 * call them from one thread at a time, and never on an event loop.
 */
public final class DnsServer implements AutoCloseable {
    private final DnsSettings settings;
    private final Upstream upstream;
    private final DnsListener listener;
    private final Responder responder;
    private final Map<InetAddress, Bound> bound = new HashMap<>();

    /**
     * {@code engineResolvers} supplies the engine's resolvers, which replace the host's if there are any. It is called on
     * event loops and must not block.
     */
    public DnsServer(EventLoops loops, DnsSettings settings, Supplier<List<InetAddress>> engineResolvers) {
        this.settings = settings;
        this.upstream = new Upstream(loops, settings, engineResolvers);
        this.responder = new Responder(upstream);
        this.listener = new DnsListener(loops, responder);
    }

    /** An address that could not be bound, and the reason. Worth retrying after bridges change. */
    public record ListenFailure(InetAddress address, String reason) {}

    /** Switches to this directory. Queries in progress keep using the previous one. */
    public void use(Directory directory) {
        responder.use(new NameResolver(directory));
    }

    /** Calls {@link #listenOn(Set, int)} with the configured port. */
    public List<ListenFailure> listenOn(Set<InetAddress> addresses) {
        return listenOn(addresses, settings.port());
    }

    /**
     * Listens on the port of exactly these addresses, over UDP and TCP. Existing sockets for these addresses stay open.
     * An address that fails, because it does not exist yet or the port is in use, is skipped and retried on the next
     * call.
     *
     * @return the failures; empty if all addresses are bound
     */
    public List<ListenFailure> listenOn(Set<InetAddress> addresses, int port) {
        upstream.exclude(addresses);
        bound.entrySet().removeIf(entry -> {
            boolean obsolete =
                    !addresses.contains(entry.getKey()) || !entry.getValue().isOpenOn(port);
            if (obsolete) {
                entry.getValue().close();
            }
            return obsolete;
        });
        var failures = new ArrayList<ListenFailure>();
        for (InetAddress address : addresses) {
            if (!bound.containsKey(address)) {
                switch (listener.bind(address, port)) {
                    case Bound sockets -> bound.put(address, sockets);
                    case DnsListener.Failed(var reason) -> failures.add(new ListenFailure(address, reason));
                }
            }
        }
        return List.copyOf(failures);
    }

    /** Returns the number of queries resolved locally. */
    public long resolvedLocally() {
        return responder.resolvedLocally();
    }

    /** Returns the number of queries forwarded to upstream resolvers. */
    public long forwarded() {
        return responder.forwarded();
    }

    /**
     * Describes the problem if the host's resolvers have stopped responding. May block for seconds.
     *
     * @throws IOException if they have never responded
     */
    public Optional<Advice> upstreamProblem() throws IOException {
        return upstream.health().problem();
    }

    /** Returns the currently bound addresses. */
    public Set<InetAddress> listening() {
        return Set.copyOf(bound.keySet());
    }

    @Override
    public void close() {
        listenOn(Set.of());
    }
}
