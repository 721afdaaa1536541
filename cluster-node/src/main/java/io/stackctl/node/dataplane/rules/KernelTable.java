package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's table in the kernel up to date. Each change is atomic: no packet sees a partial update, and
 * established connections continue.
 */
final class KernelTable {
    private static final Logger LOG = LoggerFactory.getLogger(KernelTable.class);

    private static final Path CLOSE_WAIT = Path.of("/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait");

    private final HostProgram nft;
    private final String table;
    private final String transit;
    private final IntUnaryOperator start;
    private final TableCheck tableCheck;
    private boolean longTimeouts = true;
    private Optional<NodeRules> wanted = Optional.empty();
    private Optional<TableContent> held = Optional.empty();

    /**
     * @param table the table's name, which is unique among the daemons on this host
     * @param transit the interface over which nodes forward connections
     * @param start picks the first target of a new rule, given the number of targets
     */
    KernelTable(HostProgram nft, String table, String transit, IntUnaryOperator start) {
        this.nft = nft;
        this.table = table;
        this.transit = transit;
        this.start = start;
        this.tableCheck = new TableCheck(nft, "ip", table);
    }

    /** Fails if the kernel or nft lacks a feature that the table needs. Changes nothing. */
    void probe() throws IOException {
        var nodes = new TreeMap<Ipv4Address, Ipv4Address>();
        for (int node = 1; node <= 2; node++) {
            nodes.put(new Ipv4Address(node), new Ipv4Address(node));
        }
        var target = List.of(new Target(new Ipv4Address(1), 1));
        var rules = new NodeRules(
                Optional.of(new OverlayPaths(1, new Ipv4Address(1), nodes)),
                Immutable.sorted(List.<GuestNetwork>of()),
                List.of(),
                1,
                List.of(new PortRules("tcp", Optional.empty(), 1, true, target, 1, target)),
                Immutable.sorted(List.<Ipv4Address>of()));
        var _ = nft.run(TableContent.of(table, transit, rules, false).ruleset().whole(start), "-c", "-f", "-");
    }

    /** Whether the table exists in the kernel, possibly from an earlier run of the daemon. */
    boolean isThere() throws IOException {
        return tableCheck.isThere();
    }

    /** Applies the rules. When this returns, new connections use them. */
    synchronized void hold(NodeRules rules) throws IOException {
        wanted = Optional.of(rules);
        var next = held.map(known -> known.next(transit, rules))
                .orElseGet(() -> TableContent.of(table, transit, rules, longTimeouts));
        if (held.isPresent()
                && held.get().ruleset().frame().equals(next.ruleset().frame())) {
            var changes = next.ruleset().since(held.get().ruleset(), start);
            if (changes.isEmpty() || takes(changes)) {
                held = Optional.of(next);
                return;
            }
        }
        held = Optional.empty();
        held = Optional.of(replace(rules, next));
    }

    /** Returns false if the kernel's table is not as expected, in which case the whole table must be rewritten. */
    private boolean takes(String changes) {
        try {
            nft.change(changes);
            return true;
        } catch (IOException differs) {
            LOG.debug("recreating the nftables table: {}", differs.getMessage());
            return false;
        }
    }

    private TableContent replace(NodeRules rules, TableContent next) throws IOException {
        try {
            WholeTable.load(nft, next.ruleset(), start);
            return next;
        } catch (IOException failure) {
            var plain = TableContent.of(table, transit, rules, false);
            if (!longTimeouts || !takes(plain.ruleset().whole(start))) {
                throw failure;
            }
            LOG.warn("the kernel does not support per-connection timeouts; half-closed connections expire after "
                    + "net.netfilter.nf_conntrack_tcp_timeout_close_wait seconds");
            longTimeouts = false;
            return plain;
        }
    }

    /**
     * Restores the table if it was removed, for example by {@code nft flush ruleset}. Call from one thread at a time;
     * the check does not block updates.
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
            LOG.warn("another program changed the nftables table {}; recreating it", table);
            held = Optional.empty();
            hold(wanted.orElseThrow());
        }
    }

    /** Returns the kernel's timeout for half-closed connections, or empty if our table sets the timeout. */
    synchronized Optional<Duration> closeWait() throws IOException {
        // Read by lines: the kernel returns a setting only to the first read, and readString starts by reading one
        // byte.
        return longTimeouts
                ? Optional.empty()
                : Files.readAllLines(CLOSE_WAIT).stream()
                        .findFirst()
                        .map(Long::parseLong)
                        .map(Duration::ofSeconds);
    }

    synchronized void remove() throws IOException {
        wanted = Optional.empty();
        held = Optional.empty();
        var _ = nft.run(Ruleset.removal(table), "-f", "-");
    }
}
