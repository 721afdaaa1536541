package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Checks whether one of our tables and its rules are still in the kernel. */
final class TableCheck {
    /** Rule checks take at most 1/SHARE of the time, unless that would exceed the longest pause. */
    private static final long SHARE = 100;

    /** One slow check on a busy host must not leave the node without rules for minutes. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(25);

    private final HostProgram nft;
    private final String family;
    private final String table;
    private long checkedAt = System.nanoTime();
    private Duration pause = Duration.ZERO;

    /** {@code table} must have the set {@link TableText#BRIDGES} and masquerade in the chain {@link TableText#LAST}. */
    TableCheck(HostProgram nft, String family, String table) {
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
     * Flushing rules usually removes the table, which is cheap to detect. Detecting an emptied table is expensive,
     * because nft reads the whole table to list one chain, so that check runs less often the longer it takes. Call from
     * one thread at a time.
     */
    boolean isWhole() throws IOException {
        if (!isThere()) {
            return false;
        }
        try {
            long startedAt = System.nanoTime();
            if (startedAt - checkedAt < pause.toNanos()) {
                return true;
            }
            boolean filled =
                    nft.run("", "list", "chain", family, table, TableText.LAST).contains("masquerade");
            checkedAt = System.nanoTime();
            pause = pauseAfter(Duration.ofNanos(checkedAt - startedAt));
            return filled;
        } catch (HostProgram.Refusal gone) {
            return false;
        }
    }

    /** Returns the pause after a rule check that took the given time. */
    static Duration pauseAfter(Duration interval) {
        return Collections.min(List.of(interval.multipliedBy(SHARE), LONGEST_PAUSE));
    }
}
