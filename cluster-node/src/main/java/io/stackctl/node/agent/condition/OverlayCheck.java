package io.stackctl.node.agent.condition;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.Transit;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/*
 * A node reports a problem only if it reaches none of the nodes that it probes, so a node whose port is closed is
 * flagged and its neighbors are not. A healthy node sends one packet per check, whatever the size of the cluster. A
 * single broken path is left to the connectivity check of {@code stackctl doctor}.
 */
/** Checks that packets pass through the tunnel to other nodes and back. */
public final class OverlayCheck implements ConditionCheck {
    private final Supplier<Optional<Transit>> transit;
    private final BiPredicate<Ipv4Address, Ipv4Address> respondsThroughTunnel;
    private final Predicate<String> daemonListens;
    private final Function<Ipv4Address, Optional<Boolean>> respondsEncrypted;

    /**
     * @param transit the node's view of the transit network; empty while it has none
     * @param daemonPort the port on which other nodes' daemons are expected to listen
     * @param respondsEncrypted whether a node responds through WireGuard; empty if it shares no encrypted network
     */
    public OverlayCheck(
            Supplier<Optional<Transit>> transit,
            int daemonPort,
            Function<Ipv4Address, Optional<Boolean>> respondsEncrypted) {
        this(
                transit,
                OverlayCheck::responds,
                host -> ProbeResult.probe(new PeerAddress(host, daemonPort)) == ProbeResult.OPENED,
                respondsEncrypted);
    }

    OverlayCheck(
            Supplier<Optional<Transit>> transit,
            BiPredicate<Ipv4Address, Ipv4Address> respondsThroughTunnel,
            Predicate<String> daemonListens,
            Function<Ipv4Address, Optional<Boolean>> respondsEncrypted) {
        this.transit = transit;
        this.respondsThroughTunnel = respondsThroughTunnel;
        this.daemonListens = daemonListens;
        this.respondsEncrypted = respondsEncrypted;
    }

    @Override
    public Optional<Advice> problem() throws IOException {
        var network = transit.get();
        var others = network.stream()
                .flatMap(OverlayCheck::neighbors)
                .limit(ConditionLimits.OVERLAY_NEIGHBORS)
                .toList();
        if (others.isEmpty()
                || others.stream()
                        .anyMatch(other ->
                                respondsThroughTunnel.test(network.get().own(), other.getKey()))) {
            return network.flatMap(this::wireguardProblem);
        }
        // Blame the tunnel only if a daemon responds outside it. A host that is off or still booting also fails the
        // probe, and is probed until the leader marks it down.
        if (others.stream().noneMatch(other -> daemonListens.test(other.getValue()))) {
            throw new IOException("the other nodes do not respond outside the tunnel either");
        }
        return Optional.of(Advice.of(
                "other nodes do not respond on the overlay network, although their daemons do",
                "open UDP port "
                        + network.get().port()
                        + " between all nodes. If it is open, a network interface may write bad checksums; "
                        + "run `stackctl doctor` on a manager for the remedy"));
    }

    /** Blames the port only if no peer responds, although one of them does on the unencrypted tunnel. */
    private Optional<Advice> wireguardProblem(Transit network) {
        var silent = new ArrayList<Ipv4Address>();
        var others = neighbors(network).map(Map.Entry::getKey).iterator();
        while (others.hasNext() && silent.size() < ConditionLimits.OVERLAY_NEIGHBORS) {
            Ipv4Address other = others.next();
            Optional<Boolean> responds = respondsEncrypted.apply(other);
            if (responds.orElse(false)) {
                return Optional.empty();
            }
            responds.ifPresent(_ -> silent.add(other));
        }
        return silent.stream().anyMatch(other -> respondsThroughTunnel.test(network.own(), other))
                ? Optional.of(Advice.of(
                        "other nodes do not respond on encrypted networks",
                        "open UDP port " + network.wireguardPort() + " between all nodes"))
                : Optional.empty();
    }

    /** The next nodes in address order, so that each node is probed by about one other. */
    private static Stream<Map.Entry<Ipv4Address, String>> neighbors(Transit transit) {
        var nodes = transit.nodes();
        var ownHost = nodes.get(transit.own());
        return Stream.concat(
                        nodes.tailMap(transit.own()).entrySet().stream(),
                        nodes.headMap(transit.own()).entrySet().stream())
                .filter(other -> ownHost != null && !other.getValue().equals(ownHost))
                .filter(other -> !transit.down().contains(other.getKey()));
    }

    /** A refused connection counts as a response. It comes from the other host's kernel, so its daemon need not run. */
    private static boolean responds(Ipv4Address localAddress, Ipv4Address other) {
        try (var socket = new Socket()) {
            // Binding fails if the tunnel interface is missing. Without the bind, the packet would leave by the default
            // route.
            socket.bind(new InetSocketAddress(localAddress.toString(), 0));
            socket.connect(new InetSocketAddress(other.toString(), ProbeLimits.PORT), (int)
                    ProbeLimits.CONNECT_TIMEOUT.toMillis());
            return true;
        } catch (ConnectException failure) {
            return String.valueOf(failure.getMessage()).contains("refused");
        } catch (IOException _) {
            return false;
        }
    }
}
