package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A chain of the host's firewall that is attached to a netfilter hook. A packet must pass each of them.
 *
 * @param table the nftables family and table, or the name of the iptables program
 * @param chains all chains of the table, by name
 */
record FilterHook(
        Syntax syntax, String table, String chain, boolean dropsByDefault, Map<String, List<FilterRule>> chains) {
    static final String INPUT = "input";
    static final String FORWARD = "forward";
    static final String IPTABLES_TABLE = "ip filter";
    static final String FIREWALLD_TABLE = "inet firewalld";

    enum Syntax {
        IPTABLES,
        NFTABLES
    }

    /** Reads the third-party chains that filter IPv4 packets at {@link #INPUT} or {@link #FORWARD}. */
    static List<FilterHook> read(HostProgram nft, String hook) throws IOException {
        var hooks = new ArrayList<FilterHook>();
        var builtIn = hook.toUpperCase(Locale.ROOT);
        var iptablesChains = new HashSet<String>();
        for (var iptables : AcceptRules.iptablesVariants()) {
            var listing = AcceptRules.list(iptables);
            if (listing.isPresent()) {
                hooks.add(IptablesListing.parse(iptables.name(), listing.get(), builtIn));
                iptablesChains.add(IPTABLES_TABLE + " " + builtIn);
            }
        }
        // Tables are listed one by one, because our own are long in a large cluster.
        for (var table : IncomingFilter.tables(nft.list("list", "chains"), "ip").entrySet()) {
            var unread = NftListing.parse(table.getKey(), table.getValue(), hook).stream()
                    .map(FilterHook::chain)
                    .filter(chain -> !iptablesChains.contains(table.getKey() + " " + chain))
                    .toList();
            if (!unread.isEmpty()) {
                NftListing.parse(table.getKey(), list(nft, table.getKey()), hook).stream()
                        .filter(found -> unread.contains(found.chain()))
                        .forEach(hooks::add);
            }
        }
        return hooks;
    }

    /** Omits the contents of sets, which may be long ban lists, unless a rule's ports depend on them. */
    private static String list(HostProgram nft, String table) throws IOException {
        var terse = nft.list("--terse", "--stateless", "list", "table", table);
        boolean needsSets = terse.contains("dport @")
                || IncomingFilter.EMPTY_SET.matcher(terse).find();
        return needsSets ? nft.list("--stateless", "list", "table", table) : terse;
    }

    String describe() {
        return "chain " + chain + " of " + (syntax == Syntax.NFTABLES ? "table " : "") + table;
    }
}
