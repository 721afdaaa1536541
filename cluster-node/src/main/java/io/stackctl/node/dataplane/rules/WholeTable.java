package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Open connections get their long timeouts from an object in the table. If that object is deleted, they fall back to
 * the host's defaults, and no rule can change that. So an existing table is flushed and refilled, which leaves the
 * object unchanged; different timeouts need a different object name.
 */
/** Atomically writes a whole table to the kernel, replacing any contents under that name. */
final class WholeTable {
    private static final Logger LOG = LoggerFactory.getLogger(WholeTable.class);

    private WholeTable() {}

    /** For {@code start}, see {@link RoundRobinRule#text}. */
    static void load(HostProgram nft, Ruleset wanted, IntUnaryOperator start) throws IOException {
        try {
            var chains = chains(nft, wanted);
            if (!chains.isEmpty()) {
                var _ = nft.run(wanted.refill(chains, start), "-f", "-");
                return;
            }
        } catch (IOException differs) {
            // Another version declared a set or hook differently.
            LOG.debug("deleting and recreating the table {}: {}", wanted.table(), differs.getMessage());
        }
        var _ = nft.run(wanted.whole(start), "-f", "-");
    }

    private static List<String> chains(HostProgram nft, Ruleset wanted) throws IOException {
        var head = "table " + wanted.family() + " " + wanted.table() + " {";
        return Ruleset.chains(nft.run("", "list", "chains", wanted.family())
                .lines()
                .dropWhile(line -> !line.equals(head))
                .takeWhile(line -> !line.equals("}"))
                .collect(Collectors.joining("\n")));
    }
}
