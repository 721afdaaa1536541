package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HardwareAddress;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Redirects frames from other nodes to standalone containers and to tasks created by the first release. Nodes derive
 * every MAC address on a network from the IP address, but newer engines give such containers arbitrary MAC addresses.
 */
final class MacRewriteTable {
    private final HostProgram nft;
    private final String table;
    private boolean removed;

    MacRewriteTable(HostProgram nft, String table) {
        this.nft = nft;
        this.table = table;
    }

    /** {@code real} holds each container's MAC address, in upper or lower case. */
    void hold(Map<Ipv4Address, String> real) throws IOException {
        var wanted = new TreeMap<String, String>();
        real.forEach((address, mac) -> {
            var known = HardwareAddress.of(address);
            if (!mac.isEmpty() && !mac.equalsIgnoreCase(known)) {
                wanted.put(known, mac);
            }
        });
        // A table that is needed is rewritten atomically every time, in case it was flushed.
        if (removed && wanted.isEmpty()) {
            return;
        }
        // A bridge table adds a lookup for every frame, and most hosts do not need it.
        var text = removal(table)
                + (wanted.isEmpty()
                        ? ""
                        : """
                        table bridge %s {
                         chain joined { type filter hook prerouting priority -300; policy accept;
                          ether daddr set ether daddr map { %s }
                         }
                        }
                        """.formatted(
                                        table,
                                        wanted.entrySet().stream()
                                                .map(entry -> entry.getKey() + " : " + entry.getValue())
                                                .collect(Collectors.joining(", "))));
        try {
            var _ = nft.run(text, "-f", "-");
        } catch (HostProgram.Refusal refusal) {
            // A kernel without bridge tables has nothing to remove.
            if (!wanted.isEmpty()) {
                throw refusal;
            }
        }
        removed = wanted.isEmpty();
    }

    private static String removal(String table) {
        return "table bridge " + table + "\ndelete table bridge " + table + "\n";
    }
}
