package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Open connections get their long connection tracking timeouts from a {@code ct timeout} object in the table. If that
 * object is deleted, they fall back to the host's defaults, and no rule can change that. So an existing table is
 * flushed and refilled, which leaves the object unchanged; different timeouts need a different object name.
 */
/** Atomically writes a whole table to the kernel, replacing any contents under that name. */
final class TableLoader {
    private static final Logger LOG = LoggerFactory.getLogger(TableLoader.class);

    private TableLoader() {}

    /** {@code pickFirstTarget} picks the index at which each round-robin rule starts; see {@link RoundRobinRule#text}. */
    static void load(HostProgram nft, Ruleset ruleset, IntUnaryOperator pickFirstTarget) throws IOException {
        try {
            var chains = chains(nft, ruleset);
            if (!chains.isEmpty()) {
                var _ = nft.run(ruleset.refillScript(chains, pickFirstTarget), "-f", "-");
                return;
            }
        } catch (IOException mismatch) {
            // Refilling fails if another version of the daemon declared a set or hook differently.
            LOG.debug("deleting and recreating the table {}: {}", ruleset.table(), mismatch.getMessage());
        }
        var _ = nft.run(ruleset.replaceScript(pickFirstTarget), "-f", "-");
    }

    private static List<String> chains(HostProgram nft, Ruleset ruleset) throws IOException {
        var head = "table " + ruleset.family() + " " + ruleset.table() + " {";
        return Ruleset.chains(nft.run("", "list", "chains", ruleset.family())
                .lines()
                .dropWhile(line -> !line.equals(head))
                .takeWhile(line -> !line.equals("}"))
                .collect(Collectors.joining("\n")));
    }
}
