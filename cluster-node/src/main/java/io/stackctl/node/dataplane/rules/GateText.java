package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/*
 * The kernel can translate a destination only before the input hook. So a SYN first passes all of the host's input
 * rules untranslated. The last input chain then sends a copy through a veth pair and drops the original, which discards
 * its unconfirmed conntrack entry. The copy arrives as a new connection and is translated, and the client's later
 * packets match that entry. A SYN that the gate does not take continues to the proxy's socket.
 *
 * The set "copied" has the clients whose copy was sent and not yet forwarded. The original is dropped only if it is
 * there, and a retransmission that finds it there is left to the proxy. A lost copy therefore loses no connection.
 */
/** Renders the table of the {@link InputGate}. */
final class GateText {
    /**
     * A masqueraded connection occupies one of 64,000 source ports until 120 s after its end. Connections beyond this
     * rate, such as a SYN flood, are left to the proxy.
     */
    private static final String RATE = "250/second burst 25000 packets";

    /** Only selects the route. The device does not resolve addresses. */
    private static final String NEXT_HOP = "169.254.74.83";

    private GateText() {}

    /**
     * The empty set of bridges makes a daemon without a gate remove this table as abandoned, after a downgrade.
     *
     * @param device the interface index of {@link GateDevice#SENDER}
     * @param lifetime how long the gate takes new connections; empty for no limit
     */
    static Ruleset of(
            String table,
            List<PortRules> ports,
            int device,
            boolean supportsConnectionTimeouts,
            Optional<Duration> lifetime) {
        var skeleton = """
                 set %6$s { type ifname; }
                 set active { type inet_proto; flags timeout; }
                 set copied { type ipv4_addr . inet_service; flags dynamic, timeout; timeout 5s; size 65535; }
                 map entries { type inet_service : verdict; }
                 map address_entries { type ipv4_addr . inet_service : verdict; }
                 map ports { type inet_service : verdict; }
                 map address_ports { type ipv4_addr . inet_service : verdict; }
                 chain copy {
                  ip saddr . tcp sport @copied return
                  limit rate %4$s dup to %5$s device %3$d
                  ip saddr . tcp sport @copied drop
                 }
                 chain accepted { type filter hook input priority %8$d; policy accept;
                  ct status confirmed,snat,dnat return
                  meta l4proto != @active return
                  tcp flags & (syn | ack | rst | fin) != syn return
                  iifname { "lo", "%2$s" } return
                  ct state new ct mark 0 ip daddr . tcp dport vmap @address_entries
                  ct state new ct mark 0 fib daddr type local tcp dport vmap @entries
                 }
                 chain sent { type filter hook postrouting priority %8$d; policy accept;
                  oifname "%1$s" update @copied { ip saddr . tcp sport }
                 }
                 chain translated { type nat hook prerouting priority %9$d; policy accept;
                  iifname "%2$s" ip daddr . tcp dport vmap @address_ports
                  iifname "%2$s" tcp dport vmap @ports
                 }
                 chain forwarded { type filter hook forward priority %8$d; policy accept;
                  iifname "%2$s" delete @copied { ip saddr . tcp sport }
                 }
                 chain %7$s { type nat hook postrouting priority 89; policy accept;
                  iifname "%2$s" masquerade
                 }
                """.formatted(
                        GateDevice.SENDER,
                        GateDevice.RECEIVER,
                        device,
                        RATE,
                        NEXT_HOP,
                        TableText.BRIDGES,
                        TableText.MASQUERADE_CHAIN,
                        // Only the confirmation of conntrack entries runs later.
                        Integer.MAX_VALUE - 1,
                        // The daemon's targets take precedence over those of a temporary gate.
                        lifetime.isPresent() ? -111 : -112);
        var prefix = (supportsConnectionTimeouts ? TableText.SET_LONG_TIMEOUTS : "") + " ct mark set "
                + ConnectionMark.text(ConnectionMark.OURS) + " meta l4proto tcp";
        var balancers = Table.<String, RoundRobinRule>empty();
        var elements = new TreeMap<String, Table<String, String>>();
        put(
                elements,
                "active",
                "6" + lifetime.map(time -> " timeout " + time.toSeconds() + "s").orElse(""),
                "");
        for (var port : ports) {
            var chain = "port-" + port.number()
                    + port.host().map(host -> "-" + host).orElse("");
            var key = port.host().map(host -> host + " . ").orElse("") + port.number();
            var maps = port.host().isPresent() ? "address_" : "";
            balancers = balancers.with(chain, new RoundRobinRule(prefix, port.destinations()));
            put(elements, maps + "entries", key, "goto copy");
            put(elements, maps + "ports", key, "goto " + chain);
        }
        return new Ruleset(
                table, (supportsConnectionTimeouts ? TableText.LONG_TIMEOUTS : "") + skeleton, balancers, elements);
    }

    private static void put(Map<String, Table<String, String>> elements, String set, String key, String value) {
        elements.put(set, elements.getOrDefault(set, Table.empty()).with(key, value));
    }
}
