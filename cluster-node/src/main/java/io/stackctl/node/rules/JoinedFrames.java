package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HardwareAddress;
import io.stackctl.node.tunnel.HostProgram;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Leads frames of other nodes to containers that are no tasks, or tasks of the first release. Nodes know the hardware address of everything on a
 * network by its IP address; newer engines give such containers any.
 */
final class JoinedFrames {
    private final HostProgram nft;
    private final String table;
    private boolean removed;

    JoinedFrames(HostProgram nft, String table) {
        this.nft = nft;
        this.table = table;
    }

    /** {@code real}: the hardware address of each container, in any case of letters. */
    void hold(Map<Ipv4Address, String> real) throws IOException {
        var wanted = new TreeMap<String, String>();
        real.forEach((address, mac) -> {
            var known = HardwareAddress.of(address);
            if (!mac.isEmpty() && !mac.equalsIgnoreCase(known)) {
                wanted.put(known, mac);
            }
        });
        // One that is wanted is written each time, in one step: somebody may have flushed it.
        if (removed && wanted.isEmpty()) {
            return;
        }
        // A table of bridges costs every frame a look, and most machines need none.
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
            // A kernel that has no such tables has none to take away.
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
