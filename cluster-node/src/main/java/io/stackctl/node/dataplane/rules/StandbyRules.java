package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The temporary rules for published ports while the daemon restarts. They expire unless they are renewed. */
public final class StandbyRules implements AutoCloseable {
    /** The names have an underscore, because a daemon would remove a table with its own prefix as abandoned. */
    private static final String TABLE = "stackctl_ports";

    private static final String GATE_TABLE = "stackctl_gate";
    private static final Pattern BOUND_PORT = Pattern.compile("(tcp|udp) \\. (\\d+)");

    private final HostProgram nft;
    private final String nodeTable;
    private final Duration lifetime;
    private final InputGate gate;
    private final boolean daemonHasGate;

    /** A port on which the daemon listens when it runs. */
    public record BoundPort(String protocol, int number) {}

    public StandbyRules(NodeId node, Duration lifetime) throws IOException {
        this.nft = HostProgram.find("nft").orElseThrow(() -> new IOException("nft is not installed"));
        var ip = HostProgram.find("ip").orElseThrow(() -> new IOException("ip is not installed"));
        this.nodeTable = TableNames.of(node);
        this.lifetime = lifetime;
        this.gate = new InputGate(nft, ip, GATE_TABLE, Optional.of(lifetime));
        this.daemonHasGate = new TableCheck(nft, "ip", TableNames.gateOf(nodeTable)).exists();
    }

    /** Returns the published ports that the daemon last bound, which excludes those that other programs hold. */
    public Set<BoundPort> boundPorts() throws IOException {
        return BOUND_PORT
                .matcher(nft.list("list", "set", "ip", nodeTable, "held"))
                .results()
                .map(port -> new BoundPort(port.group(1), Integer.parseInt(port.group(2))))
                .collect(Collectors.toSet());
    }

    /** Provides an {@link InputGate} if the daemon has none, as is the case up to version 1.0.0. */
    public void routeAccepted(List<PortRules> ports) throws IOException {
        if (!daemonHasGate) {
            gate.apply(ports);
        }
    }

    /**
     * Drops the kernel's refusals for these ports, so that clients retransmit until the daemon listens again. Only the
     * reset that refuses a SYN has the sequence number 0.
     */
    public void suppressRefusals(Collection<BoundPort> ports) throws IOException {
        var _ = nft.run(
                Ruleset.removeScript("inet", TABLE)
                        + """
                table inet %1$s {
                  set active { type inet_proto; timeout %2$ds; elements = { 1, 6, 58 }; }
                  chain refusals {
                    type filter hook output priority -350;
                    meta l4proto != @active return
                    tcp flags rst tcp sequence 0 tcp sport { %3$s } drop
                    icmp type destination-unreachable @th,136,8 17 @th,240,16 { %4$s } drop
                    icmpv6 type destination-unreachable @th,112,8 17 @th,400,16 { %4$s } drop
                  }
                }
                """.formatted(TABLE, lifetime.toSeconds(), numbers(ports, "tcp"), numbers(ports, "udp")),
                "-f",
                "-");
    }

    /** Starts with the unused port 0, because a set cannot be empty. */
    private static String numbers(Collection<BoundPort> ports, String protocol) {
        return ports.stream()
                .filter(port -> port.protocol().equals(protocol))
                .map(port -> ", " + port.number())
                .collect(Collectors.joining("", "0", ""));
    }

    @Override
    public void close() throws IOException {
        gate.remove();
        var _ = nft.run(Ruleset.removeScript("inet", TABLE), "-f", "-");
    }
}
