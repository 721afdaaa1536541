package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Checks whether one of our tables and its rules are still in the kernel. */
final class TableCheck {
    /** Rule checks take at most 1/PAUSE_FACTOR of the time, unless that would exceed the longest pause. */
    private static final long PAUSE_FACTOR = 100;

    /** Caps the pause, because one slow check on a busy host must not leave the node without rules for minutes. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(25);

    private final HostProgram nft;
    private final String family;
    private final String table;
    private Deadline nextCheck = Deadline.expired();

    /**
     * {@code table} must have the set {@link TableText#BRIDGES} and a masquerade rule in the chain {@link
     * TableText#MASQUERADE_CHAIN}.
     */
    TableCheck(HostProgram nft, String family, String table) {
        this.nft = nft;
        this.family = family;
        this.table = table;
    }

    boolean exists() throws IOException {
        try {
            var _ = nft.list("--terse", "list", "set", family, table, TableText.BRIDGES);
            return true;
        } catch (HostProgram.CommandFailedException missing) {
            return false;
        }
    }

    /**
     * Flushing rules usually removes the table, which is cheap to detect. Detecting an emptied table is expensive,
     * because nft reads the whole table to list one chain, so that check runs less often the longer it takes. Call from
     * one thread at a time.
     */
    boolean isIntact() throws IOException {
        if (!exists()) {
            return false;
        }
        try {
            if (!nextCheck.hasExpired()) {
                return true;
            }
            long startedAt = System.nanoTime();
            boolean hasRules = nft.list("list", "chain", family, table, TableText.MASQUERADE_CHAIN)
                    .contains("masquerade");
            nextCheck = Deadline.after(pauseAfter(Duration.ofNanos(System.nanoTime() - startedAt)));
            return hasRules;
        } catch (HostProgram.CommandFailedException gone) {
            return false;
        }
    }

    /** Returns the pause after a rule check that took the given time. */
    static Duration pauseAfter(Duration elapsed) {
        return Collections.min(List.of(elapsed.multipliedBy(PAUSE_FACTOR), MAX_PAUSE));
    }
}
