package io.stackctl.node.agent.probe;

import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.probe.FirewallFaults;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.PortCodec;
import io.stackctl.wire.proto.HostFirewallMessage;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.HostReport;
import io.stackctl.wire.proto.PortSpecMessage;
import io.stackctl.wire.proto.TakenPortMessage;
import java.util.Optional;
import java.util.function.Function;

/** Reports port conflicts, missing paths and firewall problems on this host to the managers. */
public final class HostProber {
    private final Function<PortSpec, Optional<String>> holders;
    private final Function<Optional<Integer>, FirewallFaults> firewall;
    private final MissingPaths paths = new MissingPaths();

    /**
     * @param holders finds the other process that occupies a published port
     * @param firewall checks the firewall, given the tunnel port
     */
    public HostProber(
            Function<PortSpec, Optional<String>> holders, Function<Optional<Integer>, FirewallFaults> firewall) {
        this.holders = holders;
        this.firewall = firewall;
    }

    public HostReport probe(HostQuery query) {
        var report = HostReport.newBuilder().setId(query.getId());
        for (int index = 0;
                index < query.getPortsCount() && report.getTakenCount() < ProbeLimits.TAKEN_PORTS;
                index++) {
            var holder = holder(query.getPorts(index));
            if (holder.isPresent()) {
                report.addTaken(TakenPortMessage.newBuilder().setIndex(index).setHolder(holder.get()));
            }
        }
        report.addAllMissingPaths(paths.among(query.getPathsList()));
        if (query.getFirewall()) {
            var faults = firewall.apply(Optional.of(query.getTunnelPort()).filter(port -> port > 0));
            var message = HostFirewallMessage.newBuilder()
                    .addAllDropping(faults.dropping())
                    .setAcceptRule(FirewallFaults.ACCEPT_RULE);
            faults.closeWait().ifPresent(time -> message.setCloseWaitSeconds(time.toSeconds()));
            faults.connectionsRefused().ifPresent(message::setConnectionsRefused);
            report.setFirewall(message).setResticVersion(Restic.version().orElse(""));
        }
        return report.build();
    }

    private Optional<String> holder(PortSpecMessage port) {
        try {
            return holders.apply(PortCodec.fromMessage(port));
        } catch (DecodeException ofNewerManager) {
            return Optional.empty();
        }
    }
}
