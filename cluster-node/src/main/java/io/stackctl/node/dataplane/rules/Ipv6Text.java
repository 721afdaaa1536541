package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.Table;
import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import io.stackctl.spec.Ipv6Address;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;

/*
 * The hooks match those of the IPv4 table, minus forwarding between nodes, plus one for isolation. Engines isolate
 * their networks for IPv4, but older engines do not for IPv6. So this table isolates them, and gives allowed traffic
 * the mark that other firewalls accept. TableText explains the names of the chains and sets; the additional set
 * "within" pairs each bridge with itself, and the chain "apart" isolates networks.
 */
/** Renders the IPv6 table in nftables syntax. */
final class Ipv6Text {
    static final String FAMILY = "ip6";

    /** The set of the node's own bridges that have IPv6 addresses. */
    private static final String BRIDGES = TableText.BRIDGES;

    private static final String BASE_MARK = ConnectionMark.text(ConnectionMark.OURS);

    /** The mark of connections within a network. */
    private static final String SAME_NETWORK_MARK = ConnectionMark.text(ConnectionMark.OURS | 1);

    /**
     * The mark of connections to published ports that are masqueraded with the host's address. This covers connections
     * from containers, because newer engines block traffic to a container from another network, and connections to
     * tasks on other nodes, whose responses must return through this node.
     */
    private static final String MASQUERADE_MARK = ConnectionMark.text(ConnectionMark.OURS | 2);

    private static final String SKELETON =
            """
             set bridges { type ifname; }
             set within { type ifname . ifname; }
             set internal { type ifname; }
             set containers { type ifname; }
             set subnets { type ipv6_addr; flags interval; }
             set addresses { type ipv6_addr; }
             set selves { type ipv6_addr . ipv6_addr; }
             set held { type inet_proto . inet_service; }
             map services { type ifname . ipv6_addr : verdict; }
             map ports { type inet_proto . inet_service : verdict; }
             chain asked { type nat hook prerouting priority -110; policy accept;
              iifname . ip6 daddr vmap @services
              ip6 daddr @addresses return
              iifname @internal return
              fib daddr type local meta l4proto . th dport vmap @ports
             }
             chain refused { type filter hook input priority -10; policy accept;
              ip6 daddr @addresses meta l4proto tcp reject with tcp reset
              ip6 daddr @addresses meta l4proto udp reject
              iifname @internal meta l4proto tcp meta l4proto . th dport @held reject with tcp reset
              iifname @internal meta l4proto . th dport @held reject
             }
             chain fitted { type filter hook forward priority -150; policy accept;
              oifname @bridges tcp flags syn tcp option maxseg size set rt mtu
             }
             chain apart { type filter hook forward priority -10; policy accept;
              iifname . oifname @within ct mark set %s accept
              ct state established,related accept
              ct mark %s iifname @containers ct mark set %s accept
              ct status dnat accept
              oifname @bridges counter drop
              iifname @internal counter drop
              iifname @bridges oifname @containers counter drop
             }
             chain answered { type nat hook postrouting priority 90; policy accept;
              ip6 saddr . ip6 daddr @selves masquerade
              ct mark %s masquerade
              ip6 saddr @subnets oifname != @bridges masquerade
             }
            """.formatted(SAME_NETWORK_MARK, BASE_MARK, MASQUERADE_MARK, MASQUERADE_MARK);

    private static final String LONG_TIMEOUTS = """
             ct timeout patient { protocol tcp; l3proto ip6; policy = { established: 432000, close_wait: 43200, fin_wait: 43200 }; }
            """;

    private final String rulePrefix;
    private final TreeMap<String, Table<String, String>> elements = new TreeMap<>();
    private Table<String, RoundRobinRule> balancers = Table.empty();

    private Ipv6Text(boolean supportsConnectionTimeouts) {
        this.rulePrefix = supportsConnectionTimeouts ? "ct timeout set \"patient\"" : "";
    }

    /**
     * Renders the whole table.
     *
     * @param table the table's name
     * @param supportsConnectionTimeouts whether the kernel supports per-connection timeouts
     */
    static Ruleset of(String table, Ipv6Rules rules, boolean supportsConnectionTimeouts) {
        var text = new Ipv6Text(supportsConnectionTimeouts);
        text.addNetworks(rules);
        rules.bridges().forEach(text::addServices);
        rules.ports().forEach(text::addPort);
        return new Ruleset(
                FAMILY,
                table,
                (supportsConnectionTimeouts ? LONG_TIMEOUTS : "") + SKELETON,
                text.balancers,
                text.elements);
    }

    private void addNetworks(Ipv6Rules rules) {
        for (var bridge : rules.bridges()) {
            var name = quoted(bridge.name());
            put(BRIDGES, name, "");
            put("within", name + " . " + name, "");
            put("subnets", bridge.subnet().toString(), "");
            if (bridge.internal()) {
                put("internal", name, "");
            }
        }
        putAll(
                "containers",
                rules.engineBridges().stream().map(Ipv6Text::quoted).toList());
        putAll("held", rules.boundPorts());
        putAll("selves", rules.tasks().stream().map(task -> task + " . " + task).toList());
    }

    private void addServices(Ipv6Bridge bridge) {
        bridge.services().forEach((service, tasks) -> {
            put("addresses", service.toString(), "");
            var balancer = tasks.isEmpty()
                    ? bridge.startingTasks().get(service).map(starting -> starting.toRule(FAMILY, rulePrefix))
                    : Optional.of(new RoundRobinRule(rulePrefix, tasks));
            if (balancer.isPresent()) {
                put("services", quoted(bridge.name()) + " . " + service, "goto " + chain(service));
                balancers = balancers.with(chain(service), balancer.get());
            }
        });
    }

    private void addPort(Ipv6Port port) {
        var chain = "asked-" + port.protocol() + "-" + port.number();
        var mark = port.remote() ? MASQUERADE_MARK : BASE_MARK;
        put("ports", port.protocol() + " . " + port.number(), "goto " + chain);
        balancers = balancers.with(
                chain,
                new RoundRobinRule(
                        rulePrefix + " ct mark set " + mark + " meta l4proto " + port.protocol(), port.tasks()));
    }

    private void put(String set, String element, String value) {
        elements.merge(set, Table.<String, String>empty().with(element, value), (all, _) -> all.with(element, value));
    }

    private void putAll(String set, Collection<String> all) {
        all.forEach(element -> put(set, element, ""));
    }

    /** Chain names cannot contain colons. */
    private static String chain(Ipv6Address service) {
        return "service-" + service.toString().replace(':', '-');
    }

    private static String quoted(String device) {
        return '"' + device + '"';
    }
}
