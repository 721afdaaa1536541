package io.stackctl.node.dataplane.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Finds third-party chains that may drop containers' DNS queries or tunnel traffic from other nodes. A packet must pass
 * every table, and the rule from {@link AcceptRules} is only in the iptables table.
 */
final class DroppingChains {
    private DroppingChains() {}

    /** Returns one user-facing line per chain. {@code ruleset} is the {@code nft} listing of all tables. */
    static List<String> find(String ruleset, int resolverPort, Optional<Integer> tunnelPort) {
        var found = new ArrayList<String>();
        var tables = IncomingFilter.tables(ruleset, "ip");
        // The engine puts its bridges into an accepting zone of firewalld, and the tunnel is tested with real packets.
        tables.keySet().removeAll(Set.of(FilterHook.IPTABLES_TABLE, FilterHook.FIREWALLD_TABLE));
        tables.forEach((table, text) -> {
            for (var hook : NftListing.parse(table, text, FilterHook.INPUT)) {
                var blocked = new ArrayList<String>();
                if (drops(hook, resolverPort)) {
                    blocked.add("the resolver (port " + resolverPort + ")");
                }
                tunnelPort
                        .filter(port -> drops(hook, port))
                        .ifPresent(port -> blocked.add("the tunnel (UDP port " + port + ")"));
                if (!blocked.isEmpty()) {
                    found.add(hook.describe() + " may drop traffic to " + String.join(" and ", blocked));
                }
            }
        });
        return found;
    }

    /** This traffic arrives on various interfaces, so none counts as the uplink. */
    private static boolean drops(FilterHook hook, int port) {
        var packet = new TracedPacket("udp", OptionalInt.of(port), Set.of("new"), true, Optional.of(""));
        return !new PacketTrace(hook, packet).outcomes().contains(PacketTrace.Outcome.ACCEPTED);
    }
}
