package io.stackctl.node.control.session;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.standby.AbsentDaemons;
import io.stackctl.standby.NodeShutdown;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Probes disconnected nodes. A node is probed as soon as its session ends. A new leader also probes every node that
 * does not connect promptly, because the previous leader's daemon may be stopped while its host is up.
 */
final class NodeProber implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(1);

    private final Publisher publisher;
    private final ControlLoop loop;
    private final Predicate<NodeId> hasSession;
    private final Thread thread;

    /**
     * Creates the prober.
     *
     * @param hasSession whether a node has a session
     */
    NodeProber(Publisher publisher, ControlLoop loop, Predicate<NodeId> hasSession) {
        this.publisher = publisher;
        this.loop = loop;
        this.hasSession = hasSession;
        this.thread = Thread.ofVirtual().name("node-prober").unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    private void run() {
        var checkedTerm = OptionalLong.empty();
        try {
            while (true) {
                if (!loop.awaitLeading(POLL_INTERVAL)) {
                    continue;
                }
                TimeUnit.NANOSECONDS.sleep(ProbeLimits.NODE_PORT_TIMEOUT.toNanos());
                var term = loop.leaderTerm();
                if (term.isPresent() && !term.equals(checkedTerm)) {
                    checkedTerm = term;
                    publisher
                            .state()
                            .nodes()
                            .values()
                            .filter(node -> !needsNoProbe(node.id()))
                            .forEach(this::probe);
                }
            }
        } catch (InterruptedException _) {
            // The manager is stopping.
        }
    }

    /** Probes a node until it reconnects or is marked down, and after that while a failover may wait for its host. */
    void probe(NodeId node) {
        publisher.state().nodes().get(node).ifPresent(this::probe);
    }

    private void probe(Node node) {
        int nodes = publisher.state().nodes().size();
        var interval = NodeLimits.heartbeatInterval(nodes);
        var timeout = Collections.max(List.of(NodeShutdown.REBOOT_TIMEOUT, NodeLimits.maxReconnectTimeout(nodes)));
        PeerAddress.parse(node.status().address())
                .map(address ->
                        new NodeProbe(node.id(), address, interval, timeout, loop, () -> needsNoProbe(node.id())))
                .ifPresent(
                        probe -> Thread.ofVirtual().name("probe-" + node.id()).start(probe));
    }

    private boolean needsNoProbe(NodeId node) {
        return hasSession.test(node)
                || publisher.closed()
                || !loop.isLeader()
                || publisher
                        .state()
                        .nodes()
                        .get(node)
                        .map(known -> known.status().state() == Node.State.DOWN
                                && !AbsentDaemons.hasWritesAtStake(publisher.state(), node))
                        .orElse(true);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
