package io.stackctl.node.agent.probe;

import io.stackctl.node.dataplane.rules.BlockedPort;
import io.stackctl.node.dataplane.rules.FirewallFaults;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.PortCodec;
import io.stackctl.wire.proto.FirewallBlockMessage;
import io.stackctl.wire.proto.HostFirewallMessage;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.HostReport;
import io.stackctl.wire.proto.PortSpecMessage;
import io.stackctl.wire.proto.TakenPortMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reports port conflicts, missing paths and firewall problems on this host to the managers. */
public final class HostProber {
    private final Function<PortSpec, Optional<String>> portOwners;
    private final Function<Optional<Integer>, FirewallFaults> firewall;
    private final Function<List<PortSpec>, List<BlockedPort>> blockedPorts;
    private final Supplier<Optional<String>> resticVersion;
    private final PathChecks paths = new PathChecks();
    private final ComposeDirectories composeDirectories;

    /**
     * @param portOwners finds the other process that occupies a published port
     * @param firewall checks the firewall, given the tunnel port
     */
    public HostProber(
            Function<PortSpec, Optional<String>> portOwners,
            Function<Optional<Integer>, FirewallFaults> firewall,
            Function<List<PortSpec>, List<BlockedPort>> blockedPorts,
            Supplier<Optional<String>> resticVersion,
            Supplier<Optional<EngineVolumes>> engine) {
        this.composeDirectories = new ComposeDirectories(engine, paths);
        this.portOwners = portOwners;
        this.firewall = firewall;
        this.blockedPorts = blockedPorts;
        this.resticVersion = resticVersion;
    }

    public HostReport probe(HostQuery query) {
        var report = HostReport.newBuilder().setId(query.getId());
        for (int index = 0;
                index < query.getPortsCount() && report.getTakenCount() < ProbeLimits.MAX_OCCUPIED_PORTS;
                index++) {
            var owner = portOwner(query.getPorts(index));
            if (owner.isPresent()) {
                report.addTaken(TakenPortMessage.newBuilder().setIndex(index).setHolder(owner.get()));
            }
        }
        report.addAllMissingPaths(paths.missing(query.getPathsList()));
        composeDirectories.addTo(report, query);
        report.addAllBlocked(blocked(query.getMeshPortsList()));
        if (query.getFirewall()) {
            var faults = firewall.apply(Optional.of(query.getTunnelPort()).filter(port -> port > 0));
            var message = HostFirewallMessage.newBuilder()
                    .addAllDropping(faults.droppingChains())
                    .setAcceptRule(FirewallFaults.ACCEPT_RULE);
            faults.closeWaitTimeout().ifPresent(time -> message.setCloseWaitSeconds(time.toSeconds()));
            faults.conntrackError().ifPresent(message::setConnectionsRefused);
            report.setFirewall(message).setResticVersion(resticVersion.get().orElse(""));
        }
        return report.build();
    }

    private List<FirewallBlockMessage> blocked(List<PortSpecMessage> messages) {
        var ports = new ArrayList<PortSpec>();
        try {
            for (var message : messages) {
                ports.add(PortCodec.fromMessage(message));
            }
        } catch (DecodeException unsupported) {
            return List.of();
        }
        if (ports.isEmpty()) {
            return List.of();
        }
        return blockedPorts.apply(ports).stream()
                .limit(ProbeLimits.MAX_BLOCKED_PORTS)
                .map(blocked -> FirewallBlockMessage.newBuilder()
                        .setIndex(ports.indexOf(blocked.port()))
                        .setCommand(blocked.command())
                        .setExceptTrusted(blocked.exceptTrusted())
                        .build())
                .toList();
    }

    private Optional<String> portOwner(PortSpecMessage port) {
        try {
            return portOwners.apply(PortCodec.fromMessage(port));
        } catch (DecodeException unsupported) {
            return Optional.empty();
        }
    }
}
