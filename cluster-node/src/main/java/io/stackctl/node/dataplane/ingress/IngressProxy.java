package io.stackctl.node.dataplane.ingress;

import io.stackctl.node.dataplane.ingress.Listener.BindResult;
import io.stackctl.node.io.EventLoops;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Serves a node's published ports by proxying each connection to one of the port's backends in round-robin order. If a
 * backend does not accept, the next is tried. With no backend at all, a connection is held for a few seconds. An
 * established connection survives backend changes and lasts until either side closes it or {@link #drop} is called.
 *
 * <p>{@link #use} and {@link #close} block on sockets: call them from one thread at a time, and never on an event loop.
 * The other methods may be called from any thread at any time.
 */
public final class IngressProxy implements AutoCloseable {
    private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(10);

    private final ProxyContext context;
    private final Map<PublishedPort, Listener> listeners = new ConcurrentHashMap<>();

    public IngressProxy(EventLoops loops, IngressSettings settings) {
        this.context = new ProxyContext(loops, settings);
    }

    /**
     * Serves exactly these frontends from now on. A port that is already served keeps its socket and connections; only
     * its backends change. New ports are opened before old ports are closed, unless they conflict. A failed port does
     * not affect the others and is retried on the next call.
     *
     * @return the ports that could not be served, with reasons
     */
    public List<BindFailure> use(List<Frontend> frontends) {
        var failures = new ArrayList<BindFailure>();
        Map<PublishedPort, Frontend> wanted = onePerPort(frontends, failures);
        listeners.entrySet().removeIf(entry -> !entry.getValue().isOpen());
        listeners.forEach((port, listener) -> Optional.ofNullable(wanted.get(port))
                .ifPresent(frontend -> listener.acceptor().use(frontend)));

        var bindErrors = new LinkedHashMap<Frontend, Throwable>();
        wanted.values().stream()
                .filter(frontend -> !listeners.containsKey(frontend.port()))
                .forEach(frontend -> open(frontend, bindErrors));
        boolean anyClosed = closeAllBut(wanted.keySet());
        if (anyClosed) {
            List<Frontend> retries = List.copyOf(bindErrors.keySet());
            bindErrors.clear();
            retries.forEach(frontend -> open(frontend, bindErrors));
        }
        bindErrors.forEach((frontend, cause) -> failures.add(failure(frontend, cause, wanted)));
        return List.copyOf(failures);
    }

    private static Map<PublishedPort, Frontend> onePerPort(List<Frontend> frontends, List<BindFailure> failures) {
        var wanted = new LinkedHashMap<PublishedPort, Frontend>();
        for (Frontend frontend : frontends) {
            Frontend first = wanted.putIfAbsent(frontend.port(), frontend);
            if (first != null) {
                failures.add(alreadyPublishedFailure(first, frontend));
            }
        }
        return wanted;
    }

    private void open(Frontend frontend, Map<Frontend, Throwable> bindErrors) {
        switch (Listener.open(context, frontend)) {
            case BindResult.Opened(var listener) -> listeners.put(frontend.port(), listener);
            case BindResult.Failed(var cause) -> bindErrors.put(frontend, cause);
        }
    }

    private boolean closeAllBut(Set<PublishedPort> wanted) {
        return listeners.entrySet().removeIf(entry -> {
            boolean unwanted = !wanted.contains(entry.getKey());
            if (unwanted) {
                entry.getValue().close();
            }
            return unwanted;
        });
    }

    private BindFailure failure(Frontend frontend, Throwable cause, Map<PublishedPort, Frontend> wanted) {
        PublishedPort port = frontend.port();
        return listeners.keySet().stream()
                .filter(served -> BindFailureReason.isInUse(cause) && served.overlaps(port))
                .findFirst()
                .flatMap(served -> Optional.ofNullable(wanted.get(served)))
                .map(holder -> alreadyPublishedFailure(holder, frontend))
                .orElseGet(() -> new BindFailure(port, frontend.service(), BindFailureReason.of(port, cause)));
    }

    private static BindFailure alreadyPublishedFailure(Frontend holder, Frontend frontend) {
        PublishedPort port = frontend.port();
        String reason = "port %d/%s is published by service %s (%s)"
                .formatted(
                        port.port(),
                        port.protocol(),
                        holder.service(),
                        holder.port().host());
        return new BindFailure(port, frontend.service(), reason);
    }

    /** Sets the address at which this node accepts forwarded connections, from other nodes only. */
    public void setTransit(Transit transit) {
        context.transit().set(transit);
    }

    /** Returns the ports currently served. */
    public Set<PublishedPort> listening() {
        return Set.copyOf(listeners.keySet());
    }

    /**
     * Checks whether the port can be bound, like {@link Ports#probe}. A port that this proxy serves counts as free,
     * because the frontends decide which service gets it.
     */
    public Optional<String> probe(PublishedPort port) {
        return serves(port) ? Optional.empty() : Ports.probe(port);
    }

    /** Returns a user-facing line that names the other program using the port. */
    public Optional<String> describePortUser(PublishedPort port) {
        return serves(port) ? Optional.empty() : Ports.describePortUser(port);
    }

    private boolean serves(PublishedPort port) {
        return listeners.keySet().stream().anyMatch(port::overlaps);
    }

    /**
     * Returns the number of open or connecting TCP connections to the backend across all ports, even after it has left
     * the load balancer. UDP flows are not counted.
     */
    public int openConnections(String backendId) {
        return context.openConnections().count(backendId);
    }

    /** Returns the number of connections and UDP flows to all backends. */
    public long openConnections() {
        return context.openConnections().count();
    }

    /** Returns the number of connections waiting for their service's first backend. */
    int heldConnections() {
        return context.holdLimit().inUse();
    }

    /** Returns the bytes that all connections have read from one side and not yet written to the other. */
    public long bufferedBytes() {
        return context.budget().usedBytes();
    }

    /** Ends all remaining traffic to the backend: TCP connections are reset, and UDP clients get another backend. */
    public void drop(String backendId) {
        context.openConnections().close(backendId);
    }

    /** Stops listening, and waits up to {@code timeout} for open connections to end. */
    public void drain(Duration timeout) {
        closeAllBut(Set.of());
        var deadline = Deadline.after(timeout);
        try {
            while (context.connectionLimit().inUse() > 0 && !deadline.hasExpired()) {
                Thread.sleep(DRAIN_POLL_INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops serving and closes all connections. */
    @Override
    public void close() {
        closeAllBut(Set.of());
        context.openConnections().closeAll();
    }
}
