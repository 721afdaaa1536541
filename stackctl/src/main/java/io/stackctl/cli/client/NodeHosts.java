package io.stackctl.cli.client;

import io.stackctl.spec.Subnet;
import io.stackctl.wire.proto.ProbeHostsReply;
import io.stackctl.wire.proto.ProbedHostMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What nodes found on their machines.
 *
 * @param hosts those that answered
 * @param dataPathRange from which nodes have their addresses between each other; empty while they have none
 */
public record NodeHosts(List<Host> hosts, Optional<Subnet> dataPathRange) {
    /**
     * One machine.
     *
     * @param taken published ports that other programs have, one line each
     * @param dropping chains of others that may drop what is for the resolver or the tunnel, one line each
     * @param acceptRule what they lack, in the words of nft
     * @param closeWait after which its kernel forgets a connection that one side has closed; empty where the daemon says when
     * @param connectionsRefused why its kernel does not let the daemon at the connections that it remembers
     */
    public record Host(
            String name,
            List<String> taken,
            List<String> dropping,
            String acceptRule,
            Optional<Duration> closeWait,
            Optional<String> connectionsRefused) {}

    static NodeHosts of(ProbeHostsReply reply) {
        return new NodeHosts(
                reply.getHostsList().stream().map(NodeHosts::host).toList(), Subnet.parse(reply.getDataPathRange()));
    }

    private static Host host(ProbedHostMessage host) {
        var firewall = host.getFirewall();
        return new Host(
                host.getHostname(),
                List.copyOf(host.getTakenList()),
                List.copyOf(firewall.getDroppingList()),
                firewall.getAcceptRule(),
                Optional.of(Duration.ofSeconds(firewall.getCloseWaitSeconds())).filter(Duration::isPositive),
                Optional.of(firewall.getConnectionsRefused()).filter(words -> !words.isEmpty()));
    }
}
