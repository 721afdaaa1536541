package io.stackctl.node.dataplane;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.ingress.Frontend;
import io.stackctl.node.dataplane.rules.ClientPath;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.rules.StandbyRules;
import io.stackctl.node.dataplane.rules.StandbyRules.BoundPort;
import io.stackctl.node.io.Listeners;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the published ports that depend on the daemon from refusing clients while it restarts. */
public final class StandbyPorts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyPorts.class);

    private final StandbyRules rules;
    private final boolean proxyMode;
    private Set<BoundPort> bound = Set.of();
    private Optional<List<Frontend>> applied = Optional.empty();
    private Deadline nextRenewal = Deadline.expired();

    public StandbyPorts(NodeId node, Path routingMode) throws IOException {
        this.rules = new StandbyRules(node, StandbyDns.EXPIRY);
        this.proxyMode = Files.exists(routingMode) && new ClientPathFile(routingMode).get() == ClientPath.PROXY;
    }

    /** Serves the ports of this state. Call it at least every few seconds. A failure is only logged, so that DNS continues. */
    public void serve(DesiredNodeState state) {
        var served = new ServedPorts(LocalPortFilter.apply(state));
        var frontends = served.frontends();
        if (applied.equals(Optional.of(frontends)) && !nextRenewal.hasExpired()) {
            return;
        }
        applied = Optional.of(frontends);
        nextRenewal = Deadline.after(StandbyDns.RENEWAL_INTERVAL);
        try {
            bound = rules.boundPorts();
            if (proxyMode) {
                var ours = frontends.stream()
                        .map(Frontend::port)
                        .filter(port ->
                                bound.contains(new BoundPort(port.protocol().toString(), port.port())))
                        .collect(Collectors.toSet());
                rules.routeAccepted(served.rules(ours, true, Forwarding.ALL));
            }
            var sockets = new HashSet<>(bound);
            sockets.add(new BoundPort("tcp", NodeNetwork.RESOLVER_PORT));
            rules.suppressRefusals(sockets);
        } catch (IOException failure) {
            LOG.warn("cannot keep published ports open: {}", failure.getMessage());
        }
    }

    /** Whether the daemon listens on its published TCP ports; false if that is unknown. */
    public boolean daemonListens() throws IOException {
        var listening = new HashSet<Integer>();
        try (var sockets = new Listeners()) {
            sockets.tcp().ifPresent(found -> found.forEach(listener -> listening.add(listener.port())));
        }
        return bound.stream()
                .filter(port -> port.protocol().equals("tcp"))
                .allMatch(port -> listening.contains(port.number()));
    }

    @Override
    public void close() throws IOException {
        rules.close();
    }
}
