package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the newly published ports that would bypass a firewall that was turned on after its node joined. */
final class FirewallHazards {
    private static final int MAX_LISTED_NODES = 5;
    private static final int LOOPBACK = 127;

    private FirewallHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        var hazards = new ArrayList<Hazard>();
        for (PlannedService service : draft.planned) {
            if (!service.changesVersion() || service.rollsBack()) {
                continue;
            }
            for (PortSpec port : service.spec().ports()) {
                if (!dependsOnMode(port) || isUnchanged(service, port)) {
                    continue;
                }
                List<String> nodes = bypassedNodes(draft.state(), port);
                if (!nodes.isEmpty() && !isOpen(draft.state(), port)) {
                    hazards.add(hazard(service.spec().name(), port, nodes));
                }
            }
        }
        return hazards;
    }

    /** A host-mode port is the engine's in both modes, and the firewall always applies to the PROXY protocol. */
    private static boolean dependsOnMode(PortSpec port) {
        return port.mode() == PortSpec.PublishMode.INGRESS && !port.proxyProtocol();
    }

    /** Also recognizes a port whose number the cluster has chosen. */
    private static boolean isUnchanged(PlannedService service, PortSpec port) {
        return service.liveSpec().stream()
                .flatMap(live -> live.ports().stream())
                .anyMatch(
                        live -> covers(live, port) && (port.published().isPresent() || live.target() == port.target()));
    }

    /** Whether some service already publishes the port, as when a service is renamed. */
    private static boolean isOpen(ClusterState state, PortSpec port) {
        return port.published().isPresent()
                && Owners.services(state)
                        .flatMap(service -> service.ports().stream())
                        .anyMatch(live -> covers(live, port));
    }

    /** Whether the clients that could reach {@code port} can already reach {@code live}, whatever the firewall says. */
    private static boolean covers(PortSpec live, PortSpec port) {
        return (live.mode() == PortSpec.PublishMode.HOST || !live.proxyProtocol())
                && live.published().equals(port.published())
                && live.protocol() == port.protocol()
                && (isOnEveryAddress(live) || live.hostAddress().equals(port.hostAddress()));
    }

    private static boolean isOnEveryAddress(PortSpec port) {
        return port.hostAddress()
                .filter(address -> !address.equals("0.0.0.0") && !address.equals("::"))
                .isEmpty();
    }

    private static List<String> bypassedNodes(ClusterState state, PortSpec port) {
        Optional<Ipv4Address> address =
                port.hostAddress().flatMap(Ipv4Address::parse).filter(found -> found.bits() >>> 24 != LOOPBACK);
        return state.nodes()
                .values()
                .filter(node -> node.status().state() != Node.State.DOWN && node.bypassesFirewall())
                .map(Node::description)
                .filter(node -> isOnEveryAddress(port)
                        || address.filter(node.networks().addresses()::contains).isPresent())
                .map(Node.Description::hostname)
                .toList();
    }

    private static Hazard hazard(String service, PortSpec port, List<String> nodes) {
        String protocol = "/" + port.protocol().text();
        int more = nodes.size() - MAX_LISTED_NODES;
        return new Hazard(
                Hazard.Kind.EXPOSE,
                port.published().map(String::valueOf).orElse(service + ":" + port.target()) + protocol,
                service + " would publish "
                        + port.published().map(number -> "port " + number).orElse("its port " + port.target())
                        + protocol + ", which would bypass the firewall on "
                        + String.join(", ", nodes.subList(0, Math.min(nodes.size(), MAX_LISTED_NODES)))
                        + (more > 0 ? " and " + more + " more nodes" : ""),
                List.of(
                        "To apply the firewall, allow the ports that must stay open, then run there:  stackctl swarm"
                                + " update --published-ports proxy",
                        "To let every published port bypass it, pass nftables in place of proxy"));
    }
}
