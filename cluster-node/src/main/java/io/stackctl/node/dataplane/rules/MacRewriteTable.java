package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HardwareAddress;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Rewrites the destination MAC address of frames that other nodes send to standalone containers, or to tasks created by
 * the first version of stackctl. Nodes derive every MAC address on a network from the IP address, but newer engines
 * give such containers arbitrary MAC addresses.
 */
final class MacRewriteTable {
    private final HostProgram nft;
    private final String table;
    private boolean tableRemoved;

    MacRewriteTable(HostProgram nft, String table) {
        this.nft = nft;
        this.table = table;
    }

    /** {@code macAddresses} holds each container's MAC address, in upper or lower case. */
    void apply(Map<Ipv4Address, String> macAddresses) throws IOException {
        var rewrites = new TreeMap<String, String>();
        macAddresses.forEach((address, mac) -> {
            var derivedMac = HardwareAddress.of(address);
            if (!mac.isEmpty() && !mac.equalsIgnoreCase(derivedMac)) {
                rewrites.put(derivedMac, mac);
            }
        });
        // Skip only a repeated removal. While there are rewrites, the table is replaced atomically on every call, in
        // case it was flushed.
        if (tableRemoved && rewrites.isEmpty()) {
            return;
        }
        // Create the table only if there are rewrites: it adds a lookup for every frame, and most hosts do not need it.
        var text = removal(table)
                + (rewrites.isEmpty()
                        ? ""
                        : """
                        table bridge %s {
                         chain joined { type filter hook prerouting priority -300; policy accept;
                          ether daddr set ether daddr map { %s }
                         }
                        }
                        """.formatted(
                                        table,
                                        rewrites.entrySet().stream()
                                                .map(entry -> entry.getKey() + " : " + entry.getValue())
                                                .collect(Collectors.joining(", "))));
        try {
            var _ = nft.run(text, "-f", "-");
        } catch (HostProgram.CommandFailedException refusal) {
            // A kernel without bridge tables has nothing to remove.
            if (!rewrites.isEmpty()) {
                throw refusal;
            }
        }
        tableRemoved = rewrites.isEmpty();
    }

    private static String removal(String table) {
        return "table bridge " + table + "\ndelete table bridge " + table + "\n";
    }
}
