package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the node's IPv6 table in the kernel up to date while any network needs it. */
final class Ipv6Table {
    private static final Logger LOG = LoggerFactory.getLogger(Ipv6Table.class);

    private final HostProgram nft;
    private final String table;
    private final IntUnaryOperator start;
    private final TableCheck tableCheck;
    private boolean longTimeouts = true;
    private boolean mayBeThere = true;
    private boolean stale;
    private Ipv6Rules wanted = Ipv6Rules.NONE;
    private Optional<Ruleset> held = Optional.empty();

    /**
     * @param table the table's name
     * @param start picks the first target of a new rule, given the number of targets
     */
    Ipv6Table(HostProgram nft, String table, IntUnaryOperator start) {
        this.nft = nft;
        this.table = table;
        this.start = start;
        this.tableCheck = new TableCheck(nft, Ipv6Text.FAMILY, table);
    }

    /** Applies the rules. When this returns, new connections use them. */
    synchronized void hold(Ipv6Rules rules) throws IOException {
        if (held.isPresent() && rules.equals(wanted)) {
            return;
        }
        wanted = rules;
        if (rules.bridges().isEmpty()) {
            remove();
            return;
        }
        var next = Ipv6Text.of(table, rules, longTimeouts);
        var changes = held.map(before -> next.since(before, start));
        mayBeThere = true;
        if (changes.isEmpty() || !(changes.get().isEmpty() || takes(changes.get()))) {
            stale |= held.isPresent();
            held = Optional.empty();
            held = Optional.of(replace(next));
        } else {
            held = Optional.of(next);
        }
        stale = false;
    }

    /**
     * Whether the kernel has older rules and rejects the newest. A kernel that never accepted any rules cannot misroute
     * traffic.
     */
    synchronized boolean isStale() {
        return stale;
    }

    /** Returns false if the kernel's table is not as expected, in which case the whole table must be rewritten. */
    private boolean takes(String changes) {
        try {
            nft.change(changes);
            return true;
        } catch (IOException differs) {
            LOG.debug("recreating the IPv6 table: {}", differs.getMessage());
            return false;
        }
    }

    private Ruleset replace(Ruleset next) throws IOException {
        try {
            WholeTable.load(nft, next, start);
            return next;
        } catch (IOException failure) {
            var plain = Ipv6Text.of(table, wanted, false);
            if (!longTimeouts || !takes(plain.whole(start))) {
                throw failure;
            }
            longTimeouts = false;
            return plain;
        }
    }

    /**
     * Restores the table if another program has removed it. Call from one thread at a time; the check does not block
     * updates.
     */
    void check() throws IOException {
        if (isHeld() && !tableCheck.isWhole()) {
            restore();
        }
    }

    private synchronized boolean isHeld() {
        return held.isPresent();
    }

    private synchronized void restore() throws IOException {
        if (held.isPresent()) {
            LOG.warn("another program changed the IPv6 table {}; recreating it", table);
            held = Optional.empty();
            hold(wanted);
        }
    }

    /** Removes the table, including a table left by an earlier run of the daemon. */
    synchronized void remove() throws IOException {
        if (mayBeThere) {
            held = Optional.empty();
            remove(nft, table);
            mayBeThere = false;
            stale = false;
        }
    }

    /** Tolerates a kernel without IPv6, which has no such table. */
    static void remove(HostProgram nft, String table) throws IOException {
        try {
            var _ = nft.run(Ruleset.removal(Ipv6Text.FAMILY, table), "-f", "-");
        } catch (HostProgram.Refusal none) {
            LOG.debug("IPv6 tables are not available: {}", none.getMessage());
        }
    }
}
