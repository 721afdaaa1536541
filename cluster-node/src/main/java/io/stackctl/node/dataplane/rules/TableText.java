package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Vxlan;
import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import io.stackctl.node.dataplane.tunnel.HardwareAddress;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/*
 * The prerouting chains run in this order of priority: "zoned" -300, connection tracking -200, "guard" -150, "returned"
 * -120, "asked" -110, Docker's own NAT -100. A client connection to a published port on this node gets our
 * ConnectionMark. A connection forwarded by another node gets the mark plus that node's number, which routes responses
 * back to that node, so the task sees the client's address. The same mark lets our traffic, and only ours, through
 * Docker's FORWARD chain and INPUT. Connections from this node itself are left to the daemon's sockets, so no rule here
 * handles loopback addresses. Chains: "zoned" assigns connection tracking zones, "asked" does DNAT, "refused" rejects
 * input, "unheard" drops the resolver's ICMP errors, "fitted" clamps the TCP MSS, "returned" and "back" restore the
 * mark on responses, "sent" clears it, and "answered" masquerades. Sets: "addresses" has the virtual IPs, "guests" the
 * subnets of all engine networks, "joined" the ranges of standalone containers, "selves" each local task paired with
 * itself for hairpin NAT, and "held" the ports that the daemon has bound. Maps: "bound" has the ports published on a
 * single address, "passed" the transit ports, and "waiting" the virtual IPs whose connections the proxy holds.
 * "patient" is the policy with long connection tracking timeouts.
 */
/** Renders the hooks and sets of a node's table in nftables syntax. */
final class TableText {
    /** The chain with the masquerade rules. It is created last. */
    static final String MASQUERADE_CHAIN = "answered";

    /** The set of the node's own bridges. */
    static final String BRIDGES = "bridges";

    private static final String HAS_OUR_MARK = "ct mark and 0xffff0000 == " + ConnectionMark.text(ConnectionMark.OURS);

    private static final String SETS = """
             set nodes { type ipv4_addr; }
             set transits { type ipv4_addr; }
             set containers { type ifname; }
             set guests { type ipv4_addr; flags interval; auto-merge; }
             set bridges { type ifname; }
             set internal { type ifname; }
             set gateways { type ipv4_addr; }
             set joined { type ipv4_addr; flags interval; }
             set addresses { type ipv4_addr; }
             set selves { type ipv4_addr . ipv4_addr; }
             set held { type inet_proto . inet_service; }
             map services { type ifname . ipv4_addr : verdict; }
             map bound { type ipv4_addr . inet_proto . inet_service : verdict; }
             map ports { type inet_proto . inet_service : verdict; }
             map passed { type inet_proto . inet_service : verdict; }
             map waiting { type ipv4_addr . inet_service : inet_service; }
            """;

    /** Long timeouts, so that half-closed and long-idle connections are not dropped from connection tracking. */
    static final String LONG_TIMEOUTS = """
             ct timeout patient { protocol tcp; l3proto ip; policy = { established: 432000, close_wait: 43200, fin_wait: 43200 }; }
            """;

    static final String SET_LONG_TIMEOUTS = "ct timeout set \"patient\"";

    private final String transitInterface;
    private final NodeRules rules;
    private final boolean supportsConnectionTimeouts;

    /**
     * @param transitInterface the interface over which nodes forward connections
     * @param supportsConnectionTimeouts whether the kernel supports per-connection timeouts
     */
    private TableText(String transitInterface, NodeRules rules, boolean supportsConnectionTimeouts) {
        this.transitInterface = transitInterface;
        this.rules = rules;
        this.supportsConnectionTimeouts = supportsConnectionTimeouts;
    }

    /** Renders the hooks and sets. {@link TableContent} adds everything that depends on services and tasks. */
    static String skeleton(String transitInterface, NodeRules rules, boolean supportsConnectionTimeouts) {
        return new TableText(transitInterface, rules, supportsConnectionTimeouts).skeleton();
    }

    private String skeleton() {
        var paths = rules.paths();
        return (supportsConnectionTimeouts ? LONG_TIMEOUTS : "")
                + SETS
                + paths.map(this::overlayChains).orElse("")
                + chain("asked", "nat hook prerouting priority -110", dnatRules())
                + chain("refused", "filter hook input priority -10", rejectRules())
                + chain("unheard", "filter hook output priority -150", dropUnreachableRules())
                + (supportsConnectionTimeouts
                        ? chain("proxied", "filter hook output priority -150", proxyTimeoutRules())
                        : "")
                + chain(
                        "fitted",
                        "filter hook forward priority -150",
                        List.of(
                                "oifname @bridges tcp flags syn tcp option maxseg size set rt mtu",
                                "oifname \"" + transitInterface + "\" tcp flags syn tcp option maxseg size set rt mtu"))
                + (rules.markRequired()
                        ? chain(
                                "marked",
                                "filter hook forward priority -120",
                                List.of(HAS_OUR_MARK + " meta mark set " + ConnectionMark.text(ConnectionMark.OURS)))
                        : "")
                + chain(MASQUERADE_CHAIN, "nat hook postrouting priority 90", masqueradeRules());
    }

    private static String chain(String name, String type, List<String> lines) {
        return " chain " + name + " { type " + type + "; policy accept;\n"
                + lines.stream().map(line -> "  " + line + "\n").collect(Collectors.joining())
                + " }\n";
    }

    /**
     * Renders the chains that guard traffic between nodes and route responses back to the node that the client
     * contacted.
     */
    private String overlayChains(OverlayPaths paths) {
        var others = paths.nodes().keySet().stream()
                .filter(node -> !node.equals(paths.localAddress()))
                .toList();
        var zone = others.isEmpty()
                ? List.<String>of()
                : List.of("iifname \"%s\" ct original zone set ether saddr map { %s }"
                        .formatted(
                                transitInterface,
                                byNode(others, node -> Integer.toString(ConnectionMark.nodeNumber(node)))));
        var transitAction = others.isEmpty()
                ? "drop"
                : "ip daddr %s ct mark set ether saddr map { %s } accept"
                        .formatted(
                                paths.localAddress(),
                                byNode(others, node -> ConnectionMark.text(ConnectionMark.of(node))));
        var restoreMark = HAS_OUR_MARK + " ct mark and " + ConnectionMark.text(~ConnectionMark.MASK)
                + " != 0 meta mark set ct mark";
        // Packets of encrypted networks must use WireGuard, whatever happens to the host's interfaces.
        var dropUnencrypted = paths.encryptedVxlanIds().isEmpty()
                ? ""
                : "name != \"%s\" udp dport %d @th,96,24 { %s } counter drop"
                        .formatted(
                                Tunnels.WIREGUARD,
                                paths.port(),
                                paths.encryptedVxlanIds().stream()
                                        .map(ConnectionMark::text)
                                        .collect(Collectors.joining(", ")));
        // WireGuard authenticates senders itself, so let its packets through a firewall that blocks the port.
        var wireguard = paths.encryptedVxlanIds().isEmpty()
                ? ""
                : "udp dport %d fib daddr type local ip saddr @nodes ct mark set %s"
                        .formatted(paths.wireguardPort(), ConnectionMark.text(ConnectionMark.OURS));
        return """
                 chain tunnel {
                  ip daddr != @nodes fib daddr type != local return
                  iifname @containers counter drop
                  fib daddr type != local return
                """
                + (dropUnencrypted.isEmpty() ? "" : "  iif%s\n".formatted(dropUnencrypted))
                + """
                  ip saddr @nodes ct mark set %s accept
                  counter drop
                 }
                """.formatted(ConnectionMark.text(ConnectionMark.OURS))
                + chain("zoned", "filter hook prerouting priority -300", zone)
                + chain(
                        "guard",
                        "filter hook prerouting priority -150",
                        lines(
                                "ct direction reply accept",
                                "iifname \"" + transitInterface + "\" " + transitAction,
                                "iifname \"" + transitInterface + "\" counter drop",
                                "iifname != \"lo\" ip daddr @transits counter drop",
                                "iifname != \"lo\" ip saddr @transits counter drop",
                                wireguard,
                                // Docker's swarm mode may run alongside; it uses lower VXLAN IDs on the same port.
                                "udp dport %d @th,96,24 %s-%s jump tunnel"
                                        .formatted(
                                                paths.port(),
                                                ConnectionMark.text(Vxlan.FIRST),
                                                ConnectionMark.text(Vxlan.TRANSIT))))
                // Runs after the host's rules, which may restore connection marks; clear the mark on packets to the
                // task, or it would route them back to the forwarding node.
                + chain(
                        "returned",
                        "filter hook prerouting priority -120",
                        List.of(
                                "iifname \"" + transitInterface + "\" meta mark set 0",
                                "ct direction reply " + restoreMark))
                + chain("back", "route hook output priority -150", List.of("ct direction reply " + restoreMark))
                // Clear the packet mark, or it would route the encapsulated packet into the tunnel again.
                + chain(
                        "sent",
                        "filter hook postrouting priority 0",
                        lines(
                                dropUnencrypted.isEmpty() ? "" : "fib saddr type local oif" + dropUnencrypted,
                                "oifname \"" + transitInterface + "\" meta mark set 0"));
    }

    private static String byNode(List<Ipv4Address> nodes, Function<Ipv4Address, String> value) {
        return nodes.stream()
                .map(node -> HardwareAddress.of(node) + " : " + value.apply(node))
                .collect(Collectors.joining(", "));
    }

    private List<String> dnatRules() {
        var resolver = rules.resolverPort() == 0
                ? ""
                : "ip daddr @gateways meta l4proto { tcp, udp } th dport 53 ct mark set %s dnat to :%d"
                        .formatted(ConnectionMark.text(ConnectionMark.OURS), rules.resolverPort());
        // For standalone containers, the engine resolves local names and forwards other queries on their behalf.
        // Redirect those queries to our resolver, which handles both cluster names and external names.
        var standaloneDns = rules.resolverPort() == 0
                ? ""
                : "ip saddr @joined meta l4proto { tcp, udp } th dport 53 ct mark set %s redirect to :%d"
                        .formatted(ConnectionMark.text(ConnectionMark.OURS), rules.resolverPort());
        return lines(
                "iifname \"" + transitInterface + "\" meta l4proto . th dport vmap @passed",
                "iifname \"" + transitInterface + "\" return",
                "iifname . ip daddr vmap @services",
                // No task is serving, so the published port's socket holds the connection.
                supportsConnectionTimeouts ? "ip daddr @addresses " + SET_LONG_TIMEOUTS : "",
                "ip daddr @addresses meta l4proto tcp ct mark set " + ConnectionMark.text(ConnectionMark.OURS)
                        + " redirect to :ip daddr . tcp dport map @waiting",
                resolver,
                standaloneDns,
                "ip daddr @addresses return",
                "iifname @internal return",
                "ip daddr . meta l4proto . th dport vmap @bound",
                "fib daddr type local meta l4proto . th dport vmap @ports");
    }

    private List<String> rejectRules() {
        return lines(
                "iifname \"" + transitInterface + "\" ct state established,related accept",
                // The proxy accepts these connections when the engine blocks forwarding to tasks.
                "iifname \"" + transitInterface + "\" ct status dnat accept",
                // Connectivity probes between nodes.
                "iifname \"" + transitInterface + "\" meta l4proto { tcp, udp } th dport " + ProbeLimits.PORT
                        + " accept",
                "iifname \"" + transitInterface + "\" meta l4proto tcp reject with tcp reset",
                "iifname \"" + transitInterface + "\" reject",
                "ip daddr @addresses meta l4proto tcp reject with tcp reset",
                "ip daddr @addresses meta l4proto udp reject",
                // Accept connections to a virtual IP that were redirected to the daemon's socket to wait for a serving
                // task, even from an internal network.
                "ct original ip daddr @addresses ct status dnat accept",
                "iifname @internal meta l4proto tcp meta l4proto . th dport @held reject with tcp reset",
                "iifname @internal meta l4proto . th dport @held reject");
    }

    /**
     * Extends the timeouts of the proxy's own connections, because a late response on an expired entry would be
     * rejected as unsolicited.
     */
    private List<String> proxyTimeoutRules() {
        return List.of(
                "ct state new oifname \"" + transitInterface + "\" " + SET_LONG_TIMEOUTS,
                "ct state new oifname @bridges " + SET_LONG_TIMEOUTS);
    }

    /**
     * Drops ICMP port unreachable from the resolver's port. This hides a daemon restart from DNS clients, which retry
     * after a timeout but give up if they are refused.
     */
    private List<String> dropUnreachableRules() {
        return rules.resolverPort() == 0
                ? List.of()
                : List.of("ip saddr @gateways icmp type destination-unreachable icmp code port-unreachable @th,240,16 "
                        + rules.resolverPort() + " drop");
    }

    /** Masquerades connections whose responses would otherwise not return through this node. */
    private List<String> masqueradeRules() {
        return lines(
                "ip saddr . ip daddr @selves masquerade",
                "ct mark and 0xffff0000 != " + ConnectionMark.text(ConnectionMark.OURS) + " return",
                "oifname \"" + transitInterface + "\" ip saddr @nodes masquerade",
                "ip saddr @guests masquerade",
                "oifname @internal masquerade");
    }

    private static List<String> lines(String... lines) {
        return List.of(lines).stream().filter(line -> !line.isEmpty()).toList();
    }
}
