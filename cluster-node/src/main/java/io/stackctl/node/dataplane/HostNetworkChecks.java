package io.stackctl.node.dataplane;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.routes.HostRoutes;
import io.stackctl.node.dataplane.rules.EngineRules;
import io.stackctl.node.dataplane.rules.PacketForwarding;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.dataplane.tunnel.Underlay;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Checks the host's firewall, packet forwarding and routes. A problem is reported as a node condition. */
public final class HostNetworkChecks {
    /** The time between checks. It is long because a check starts a few processes if the host has changed. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Path INTERFACES = Path.of("/sys/class/net");

    private final NodeNetwork network;
    private final Supplier<List<NetworkAssignment>> assigned;
    private final BooleanSupplier engineManagesFirewall;

    /** {@code engineManagesFirewall} tells whether the engine is running and manages firewall rules. */
    public HostNetworkChecks(
            NodeNetwork network, Supplier<List<NetworkAssignment>> assigned, BooleanSupplier engineManagesFirewall) {
        this.network = network;
        this.assigned = assigned;
        this.engineManagesFirewall = engineManagesFirewall;
    }

    public Optional<Advice> firewallProblem() throws IOException {
        var problem = network.restoreProblem();
        return problem.isEmpty() && engineManagesFirewall.getAsBoolean()
                ? EngineRules.find().problem(existingNetworks())
                : problem;
    }

    public Optional<Advice> forwardingProblem() throws IOException {
        var devices = new ArrayList<String>();
        existingNetworks().forEach(bridge -> devices.add(Bridge.name(bridge.id())));
        if (devices.isEmpty() && !engineManagesFirewall.getAsBoolean()) {
            // Without a bridge or an engine firewall, this host may not need to forward packets, so report no problem.
            return Optional.empty();
        }
        devices.add(Tunnels.TRANSIT);
        return new PacketForwarding(HostProgram.find("nft"))
                .problem(devices, Underlay.defaultRouteInterface().map(NetworkInterface::getName));
    }

    public Optional<Advice> routeConflict() throws IOException {
        return new HostRoutes().conflict(existingNetworks());
    }

    /** The node's networks whose bridges the engine has created. */
    private List<NetworkAssignment> existingNetworks() {
        return assigned.get().stream()
                .filter(candidate -> Files.exists(INTERFACES.resolve(Bridge.name(candidate.id()))))
                .toList();
    }
}
