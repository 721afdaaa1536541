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
    private final IntUnaryOperator pickFirstTarget;
    private final TableCheck tableCheck;
    private boolean supportsConnectionTimeouts = true;
    private boolean mayExist = true;
    private boolean stale;
    private Ipv6Rules desired = Ipv6Rules.NONE;
    private Optional<Ruleset> applied = Optional.empty();

    /**
     * @param table the table's name
     * @param pickFirstTarget picks the first target of a new rule, given the number of targets
     */
    Ipv6Table(HostProgram nft, String table, IntUnaryOperator pickFirstTarget) {
        this.nft = nft;
        this.table = table;
        this.pickFirstTarget = pickFirstTarget;
        this.tableCheck = new TableCheck(nft, Ipv6Text.FAMILY, table);
    }

    /** Applies the rules. When this returns, new connections use them. */
    synchronized void apply(Ipv6Rules rules) throws IOException {
        if (applied.isPresent() && rules.equals(desired)) {
            return;
        }
        desired = rules;
        if (rules.bridges().isEmpty()) {
            remove();
            return;
        }
        var next = Ipv6Text.of(table, rules, supportsConnectionTimeouts);
        var changes = applied.map(before -> next.updateScript(before, pickFirstTarget));
        mayExist = true;
        if (changes.isEmpty() || !(changes.get().isEmpty() || tryApply(changes.get()))) {
            stale |= applied.isPresent();
            applied = Optional.empty();
            applied = Optional.of(replace(next));
        } else {
            applied = Optional.of(next);
        }
        stale = false;
    }

    /**
     * Whether the kernel has older rules and rejects the newest. False if it never accepted any rules, because it then
     * has none that could misroute traffic.
     */
    synchronized boolean isStale() {
        return stale;
    }

    /** Returns false if the kernel's table is not as expected, in which case the whole table must be rewritten. */
    private boolean tryApply(String changes) {
        try {
            nft.change(changes);
            return true;
        } catch (IOException mismatch) {
            LOG.debug("recreating the IPv6 table: {}", mismatch.getMessage());
            return false;
        }
    }

    private Ruleset replace(Ruleset next) throws IOException {
        try {
            TableLoader.load(nft, next, pickFirstTarget);
            return next;
        } catch (IOException failure) {
            var withoutTimeouts = Ipv6Text.of(table, desired, false);
            if (!supportsConnectionTimeouts || !tryApply(withoutTimeouts.replaceScript(pickFirstTarget))) {
                throw failure;
            }
            supportsConnectionTimeouts = false;
            return withoutTimeouts;
        }
    }

    /**
     * Restores the table if another program has removed it. Call from one thread at a time; the check does not block
     * updates.
     */
    void check() throws IOException {
        if (isApplied() && !tableCheck.isIntact()) {
            restore();
        }
    }

    private synchronized boolean isApplied() {
        return applied.isPresent();
    }

    private synchronized void restore() throws IOException {
        if (applied.isPresent()) {
            LOG.warn("another program changed the IPv6 table {}; recreating it", table);
            applied = Optional.empty();
            apply(desired);
        }
    }

    /** Removes the table, including a table left by an earlier run of the daemon. */
    synchronized void remove() throws IOException {
        if (mayExist) {
            applied = Optional.empty();
            remove(nft, table);
            mayExist = false;
            stale = false;
        }
    }

    /** Tolerates a kernel without IPv6, which has no such table. */
    static void remove(HostProgram nft, String table) throws IOException {
        try {
            var _ = nft.run(Ruleset.removeScript(Ipv6Text.FAMILY, table), "-f", "-");
        } catch (HostProgram.CommandFailedException unsupported) {
            LOG.debug("IPv6 tables are not available: {}", unsupported.getMessage());
        }
    }
}
