package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HostProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Finds out whether the kernel still has a table of ours, and its rules. */
final class TableLook {
    /** Of the time, one part in so many is spent with looking at the rules, while that leaves no more than the longest pause. */
    private static final long SHARE = 100;

    /** A look that a busy machine has held up must not leave the node without rules for minutes. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(25);

    private final HostProgram nft;
    private final String family;
    private final String table;
    private long looked = System.nanoTime();
    private Duration pause = Duration.ZERO;

    /** {@code table}: one that has the set {@link TableText#BRIDGES}, and masquerades in the chain {@link TableText#LAST}. */
    TableLook(HostProgram nft, String family, String table) {
        this.nft = nft;
        this.family = family;
        this.table = table;
    }

    boolean isThere() throws IOException {
        try {
            var _ = nft.run("", "--terse", "list", "set", family, table, TableText.BRIDGES);
            return true;
        } catch (HostProgram.Refusal none) {
            return false;
        }
    }

    /**
     * Whoever flushes rules takes the table away, as a rule, and that is seen at little cost. Whether it is there without its rules is
     * looked at more seldom the longer it takes: the program reads all of a table to show one chain. For one thread at a time.
     */
    boolean isWhole() throws IOException {
        if (!isThere()) {
            return false;
        }
        try {
            long begun = System.nanoTime();
            if (begun - looked < pause.toNanos()) {
                return true;
            }
            boolean filled =
                    nft.run("", "list", "chain", family, table, TableText.LAST).contains("masquerade");
            looked = System.nanoTime();
            pause = pauseAfter(Duration.ofNanos(looked - begun));
            return filled;
        } catch (HostProgram.Refusal gone) {
            return false;
        }
    }

    /** From a look at the rules that took so long to the next. */
    static Duration pauseAfter(Duration look) {
        return Collections.min(List.of(look.multipliedBy(SHARE), LONGEST_PAUSE));
    }
}
