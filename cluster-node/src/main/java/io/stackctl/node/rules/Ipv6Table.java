package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HostProgram;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sees to it that the kernel holds the node's table for IPv6, while there are networks that need one. */
final class Ipv6Table {
    private static final Logger LOG = LoggerFactory.getLogger(Ipv6Table.class);

    private final HostProgram nft;
    private final String table;
    private final IntUnaryOperator start;
    private final TableLook look;
    private boolean patient = true;
    private boolean mayBeThere = true;
    private boolean stale;
    private Ipv6Rules wanted = Ipv6Rules.NONE;
    private Optional<Ruleset> held = Optional.empty();

    /**
     * @param table its name
     * @param start with which of so many targets a new rule begins
     */
    Ipv6Table(HostProgram nft, String table, IntUnaryOperator start) {
        this.nft = nft;
        this.table = table;
        this.start = start;
        this.look = new TableLook(nft, Ipv6Text.FAMILY, table);
    }

    /** When this returns, new connections go by these rules. */
    synchronized void hold(Ipv6Rules rules) throws IOException {
        if (held.isPresent() && rules.equals(wanted)) {
            return;
        }
        wanted = rules;
        if (rules.bridges().isEmpty()) {
            remove();
            return;
        }
        var next = Ipv6Text.of(table, rules, patient);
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

    /** Whether the kernel has taken older rules, and refuses the newest. One that never took any leads nobody astray. */
    synchronized boolean isStale() {
        return stale;
    }

    /** False when the kernel does not hold what it was told: then the whole table is to be told anew. */
    private boolean takes(String changes) {
        try {
            nft.change(changes);
            return true;
        } catch (IOException differs) {
            LOG.debug("the table for IPv6 is made anew: {}", differs.getMessage());
            return false;
        }
    }

    private Ruleset replace(Ruleset next) throws IOException {
        try {
            WholeTable.tell(nft, next, start);
            return next;
        } catch (IOException failure) {
            var plain = Ipv6Text.of(table, wanted, false);
            if (!patient || !takes(plain.whole(start))) {
                throw failure;
            }
            patient = false;
            return plain;
        }
    }

    /** Puts back what somebody has taken away. For one thread at a time; no change waits for its look. */
    void check() throws IOException {
        if (isHeld() && !look.isWhole()) {
            restore();
        }
    }

    private synchronized boolean isHeld() {
        return held.isPresent();
    }

    private synchronized void restore() throws IOException {
        if (held.isPresent()) {
            LOG.warn("the table {} for IPv6 was changed by somebody else, and is made anew", table);
            held = Optional.empty();
            hold(wanted);
        }
    }

    /** Takes the table away, also that of an earlier life of the daemon. */
    synchronized void remove() throws IOException {
        if (mayBeThere) {
            held = Optional.empty();
            remove(nft, table);
            mayBeThere = false;
            stale = false;
        }
    }

    /** A kernel without IPv6 has no such table. */
    static void remove(HostProgram nft, String table) throws IOException {
        try {
            var _ = nft.run(Ruleset.removal(Ipv6Text.FAMILY, table), "-f", "-");
        } catch (HostProgram.Refusal none) {
            LOG.debug("there are no tables for IPv6: {}", none.getMessage());
        }
    }
}
