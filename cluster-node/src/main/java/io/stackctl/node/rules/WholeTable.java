package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HostProgram;
import java.io.IOException;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Open connections have their long timeouts from an object of the table. When that is deleted they fall back to the machine's own, and no rule
 * can give them others again. So a table that is there is emptied and filled, and the object stays as it is: other timeouts need another name.
 */
/** Tells the kernel all of a table in one step, whatever it holds under that name. */
final class WholeTable {
    private static final Logger LOG = LoggerFactory.getLogger(WholeTable.class);

    private WholeTable() {}

    /** {@code start}: see {@link Spread#text}. */
    static void tell(HostProgram nft, Ruleset wanted, IntUnaryOperator start) throws IOException {
        try {
            var chains = chains(nft, wanted);
            if (!chains.isEmpty()) {
                var _ = nft.run(wanted.refill(chains, start), "-f", "-");
                return;
            }
        } catch (IOException differs) {
            // Another version has declared a set or a hook otherwise.
            LOG.debug("the table {} is deleted and made anew: {}", wanted.table(), differs.getMessage());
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
