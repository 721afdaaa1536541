package io.stackctl.cli.client.state;

import io.stackctl.spec.Subnet;
import io.stackctl.wire.proto.ProbeHostsReply;
import io.stackctl.wire.proto.ProbedHostMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The results of the port and firewall checks that each node runs on its host.
 *
 * @param hosts the hosts that responded
 * @param dataPathRange the range of the node-to-node addresses; empty until they are allocated
 */
public record NodeHosts(List<Host> hosts, Optional<Subnet> dataPathRange, List<BlockedPort> blockedPorts) {
    /** A published port that host firewalls block, as lines for the user. */
    public record BlockedPort(String problem, String remedy) {}

    /**
     * The results for one host.
     *
     * @param portConflicts the published ports that other programs are using, one line each
     * @param droppingChains other programs' firewall chains that may drop DNS or tunnel traffic, one line each
     * @param acceptRule the rule that those chains lack, in nft syntax
     * @param closeWaitTimeout the kernel's conntrack timeout for half-closed connections; empty if the daemon sets the timeout
     *     itself
     * @param conntrackError why the kernel denies the daemon access to conntrack
     * @param resticVersion the empty string if restic is not installed; absent if the daemon is too old to report it
     */
    public record Host(
            String name,
            List<String> portConflicts,
            List<String> droppingChains,
            String acceptRule,
            Optional<Duration> closeWaitTimeout,
            Optional<String> conntrackError,
            Optional<String> resticVersion) {}

    public static NodeHosts of(ProbeHostsReply reply) {
        return new NodeHosts(
                reply.getHostsList().stream().map(NodeHosts::host).toList(),
                Subnet.parse(reply.getDataPathRange()),
                reply.getBlockedPortsList().stream()
                        .map(port -> new BlockedPort(port.getProblem(), port.getRemedy()))
                        .toList());
    }

    private static Host host(ProbedHostMessage host) {
        var firewall = host.getFirewall();
        return new Host(
                host.getHostname(),
                List.copyOf(host.getTakenList()),
                List.copyOf(firewall.getDroppingList()),
                firewall.getAcceptRule(),
                Optional.of(Duration.ofSeconds(firewall.getCloseWaitSeconds())).filter(Duration::isPositive),
                Optional.of(firewall.getConnectionsRefused()).filter(text -> !text.isEmpty()),
                Optional.of(host.getResticVersion()).filter(_ -> host.hasResticVersion()));
    }
}
