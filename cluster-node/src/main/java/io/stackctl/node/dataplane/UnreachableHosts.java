package io.stackctl.node.dataplane;

import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Transit;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;

/*
 * Managers mark a node as lost when its daemon stops responding. The host may still be healthy, in which case the
 * kernel and containers keep serving every open connection. Clients hang until their own timeouts only if the host is
 * down too.
 */
/** Detects which lost nodes have an unreachable host, and reports the addresses whose connections can be reset. */
final class UnreachableHosts {
    private final Predicate<Ipv4Address> responds;
    private final Consumer<SortedSet<Ipv4Address>> onUnreachable;
    private final Consumer<SortedSet<Ipv6Address>> onUnreachableIpv6;
    private Optional<DesiredNodeState> pending = Optional.empty();
    private boolean probing;
    /** Hosts already reported. Accessed only by the probing thread. */
    private final TreeSet<Ipv4Address> reported = new TreeSet<>();

    /**
     * @param responds tests whether a host responds at its transit address, which carries routing mesh traffic between
     *     nodes
     * @param onUnreachable receives the addresses of unreachable hosts and of their tasks
     */
    UnreachableHosts(Predicate<Ipv4Address> responds, Consumer<SortedSet<Ipv4Address>> onUnreachable) {
        this(responds, onUnreachable, _ -> {});
    }

    /** {@code onUnreachableIpv6} receives the IPv6 addresses of those tasks. */
    UnreachableHosts(
            Predicate<Ipv4Address> responds,
            Consumer<SortedSet<Ipv4Address>> onUnreachable,
            Consumer<SortedSet<Ipv6Address>> onUnreachableIpv6) {
        this.responds = responds;
        this.onUnreachable = onUnreachable;
        this.onUnreachableIpv6 = onUnreachableIpv6;
    }

    /**
     * Probes in the background, because probing can be slow. A host that still responds is probed again on the next
     * call.
     */
    void probeSoon(DesiredNodeState nodeState) {
        if (enqueue(nodeState)) {
            Thread.ofVirtual().name("unreachable-hosts").start(this::run);
        }
    }

    private synchronized boolean enqueue(DesiredNodeState nodeState) {
        pending = Optional.of(nodeState);
        boolean shouldStart = !probing;
        probing = true;
        return shouldStart;
    }

    /** Whether all requested probes have finished. */
    synchronized boolean isIdle() {
        return !probing;
    }

    private synchronized Optional<DesiredNodeState> take() {
        var taken = pending;
        pending = Optional.empty();
        probing = taken.isPresent();
        return taken;
    }

    private void run() {
        for (var nodeState = take(); nodeState.isPresent(); nodeState = take()) {
            var lost = new TreeSet<Ipv4Address>(
                    nodeState.get().transit().map(Transit::down).orElse(Collections.emptySortedSet()));
            reported.retainAll(lost);
            lost.removeAll(reported);
            nodeState.get().transit().ifPresent(transit -> lost.remove(transit.own()));
            var unreachable = findUnreachable(lost);
            reported.addAll(unreachable);
            if (!unreachable.isEmpty()) {
                onUnreachable.accept(RemovedAddresses.addressesOfNodes(nodeState.get(), unreachable));
                onUnreachableIpv6.accept(RemovedAddresses.ipv6AddressesOfNodes(nodeState.get(), unreachable));
            }
        }
    }

    private SortedSet<Ipv4Address> findUnreachable(Collection<Ipv4Address> lost) {
        var unreachable = Collections.synchronizedSortedSet(new TreeSet<Ipv4Address>());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            lost.forEach(node -> threads.execute(() -> {
                if (!responds.test(node)) {
                    unreachable.add(node);
                }
            }));
        }
        return Immutable.sorted(unreachable);
    }

    /** A live host either accepts or refuses the connection, whether or not its daemon is running. */
    static boolean responds(Ipv4Address node) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(Inet.of(node), ProbeLimits.PORT), (int)
                    ProbeLimits.CONNECT_TIMEOUT.toMillis());
            return true;
        } catch (ConnectException refused) {
            return String.valueOf(refused.getMessage()).contains("refused");
        } catch (IOException unreachable) {
            return false;
        }
    }
}
