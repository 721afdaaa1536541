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
 * Keeps the node's IPv4 nftables table in the kernel up to date. Each change is atomic: no packet sees a partial
 * update, and established connections continue.
 */
final class KernelTable {
    private static final Logger LOG = LoggerFactory.getLogger(KernelTable.class);

    private static final Path CLOSE_WAIT = Path.of("/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait");

    private final HostProgram nft;
    private final String table;
    private final String transitInterface;
    private final IntUnaryOperator pickFirstTarget;
    private final TableCheck tableCheck;
    private boolean supportsConnectionTimeouts = true;
    private Optional<NodeRules> desired = Optional.empty();
    private Optional<TableContent> applied = Optional.empty();

    /**
     * @param table the table's name, which is unique among the daemons on this host
     * @param transitInterface the interface over which nodes forward connections
     * @param pickFirstTarget picks the first target of a new rule, given the number of targets
     */
    KernelTable(HostProgram nft, String table, String transitInterface, IntUnaryOperator pickFirstTarget) {
        this.nft = nft;
        this.table = table;
        this.transitInterface = transitInterface;
        this.pickFirstTarget = pickFirstTarget;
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
                Immutable.sorted(List.<EngineSubnet>of()),
                List.of(),
                1,
                List.of(new PortRules("tcp", Optional.empty(), 1, true, target, 1, target)),
                Immutable.sorted(List.<Ipv4Address>of()));
        var _ = nft.run(
                TableContent.of(table, transitInterface, rules, false).ruleset().replaceScript(pickFirstTarget),
                "-c",
                "-f",
                "-");
    }

    /** Whether the table exists in the kernel, possibly from an earlier run of the daemon. */
    boolean exists() throws IOException {
        return tableCheck.exists();
    }

    /** Applies the rules. When this returns, new connections use them. */
    synchronized void apply(NodeRules rules) throws IOException {
        desired = Optional.of(rules);
        var next = applied.map(previous -> previous.next(transitInterface, rules))
                .orElseGet(() -> TableContent.of(table, transitInterface, rules, supportsConnectionTimeouts));
        if (applied.isPresent()
                && applied.get().ruleset().skeleton().equals(next.ruleset().skeleton())) {
            var changes = next.ruleset().updateScript(applied.get().ruleset(), pickFirstTarget);
            if (changes.isEmpty() || tryApply(changes)) {
                applied = Optional.of(next);
                return;
            }
        }
        applied = Optional.empty();
        applied = Optional.of(replace(rules, next));
    }

    /** Returns false if the kernel's table is not as expected, in which case the whole table must be rewritten. */
    private boolean tryApply(String changes) {
        try {
            nft.change(changes);
            return true;
        } catch (IOException mismatch) {
            LOG.debug("recreating the nftables table: {}", mismatch.getMessage());
            return false;
        }
    }

    private TableContent replace(NodeRules rules, TableContent next) throws IOException {
        try {
            TableLoader.load(nft, next.ruleset(), pickFirstTarget);
            return next;
        } catch (IOException failure) {
            var withoutTimeouts = TableContent.of(table, transitInterface, rules, false);
            if (!supportsConnectionTimeouts
                    || !tryApply(withoutTimeouts.ruleset().replaceScript(pickFirstTarget))) {
                throw failure;
            }
            LOG.warn("the kernel does not support per-connection timeouts; half-closed connections expire after "
                    + "net.netfilter.nf_conntrack_tcp_timeout_close_wait seconds");
            supportsConnectionTimeouts = false;
            return withoutTimeouts;
        }
    }

    /**
     * Restores the table if it was removed, for example by {@code nft flush ruleset}. Call from one thread at a time;
     * the check does not block updates.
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
            LOG.warn("another program changed the nftables table {}; recreating it", table);
            applied = Optional.empty();
            apply(desired.orElseThrow());
        }
    }

    /** Returns the kernel's timeout for half-closed connections, or empty if our table sets the timeout. */
    synchronized Optional<Duration> closeWaitTimeout() throws IOException {
        // Read by lines: the kernel returns a setting only to the first read, and readString starts by reading one
        // byte.
        return supportsConnectionTimeouts
                ? Optional.empty()
                : Files.readAllLines(CLOSE_WAIT).stream()
                        .findFirst()
                        .map(Long::parseLong)
                        .map(Duration::ofSeconds);
    }

    synchronized void remove() throws IOException {
        desired = Optional.empty();
        applied = Optional.empty();
        var _ = nft.run(Ruleset.removeScript(table), "-f", "-");
    }
}
