package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Names and finds stackctl's nftables tables on this host. Every current or former node on the host has its own table.
 */
final class TableNames {
    private static final String PREFIX = "stackctl-";
    private static final String GATE_SUFFIX = "-gate";
    private static final int MAX_ID_LENGTH = 12;
    private static final Pattern TABLE = Pattern.compile("(?m)^table ip (" + PREFIX + "\\S+)$");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"/]+)\"");
    private static final Path INTERFACES = Path.of("/sys/class/net");

    private final HostProgram nft;

    TableNames(HostProgram nft) {
        this.nft = nft;
    }

    static String of(NodeId node) {
        return PREFIX
                + node.value().substring(0, Math.min(MAX_ID_LENGTH, node.value().length()));
    }

    /** Returns the name of the {@link InputGate} table that belongs to a node's table. */
    static String gateOf(String table) {
        return table + GATE_SUFFIX;
    }

    static boolean isOurs(String table) {
        return table.startsWith(PREFIX);
    }

    List<String> all() throws IOException {
        return TABLE.matcher(nft.run("", "list", "tables", "ip"))
                .results()
                .map(found -> found.group(1))
                .filter(table -> !table.endsWith(GATE_SUFFIX))
                .toList();
    }

    /**
     * Removes the tables of nodes whose bridges are gone, so that the rules of a former node, such as one whose data
     * was lost, no longer route traffic.
     */
    void removeAbandoned(String ownTable) throws IOException {
        for (var table : all()) {
            if (!table.equals(ownTable) && !hasBridge(table)) {
                var _ = nft.run(Ruleset.removeScript(table) + Ruleset.removeScript(gateOf(table)), "-f", "-");
                Ipv6Table.remove(nft, table);
            }
        }
    }

    private boolean hasBridge(String table) {
        try {
            return QUOTED.matcher(nft.run("", "list", "set", "ip", table, TableText.BRIDGES))
                    .results()
                    .anyMatch(bridge -> Files.exists(INTERFACES.resolve(bridge.group(1))));
        } catch (IOException goneMeanwhile) {
            return true;
        }
    }
}
