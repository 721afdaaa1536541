package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HostProgram;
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
 * Sees to it that the kernel holds the node's table. Each change is one step for all traffic: no packet meets half of it, and
 * established connections go on.
 */
final class KernelTable {
    private static final Logger LOG = LoggerFactory.getLogger(KernelTable.class);

    private static final Path CLOSE_WAIT = Path.of("/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_close_wait");

    private final HostProgram nft;
    private final String table;
    private final String transit;
    private final IntUnaryOperator start;
    private final TableLook look;
    private boolean patient = true;
    private Optional<NodeRules> wanted = Optional.empty();
    private Optional<TableContent> held = Optional.empty();

    /**
     * @param table its name; other daemons of the machine have others
     * @param transit the interface by which nodes pass on connections
     * @param start with which of so many targets a new rule begins
     */
    KernelTable(HostProgram nft, String table, String transit, IntUnaryOperator start) {
        this.nft = nft;
        this.table = table;
        this.transit = transit;
        this.start = start;
        this.look = new TableLook(nft, "ip", table);
    }

    /** Fails where the kernel or the program lacks something that the table needs; nothing is changed. */
    void probe() throws IOException {
        var nodes = new TreeMap<Ipv4Address, Ipv4Address>();
        for (int node = 1; node <= 2; node++) {
            nodes.put(new Ipv4Address(node), new Ipv4Address(node));
        }
        var target = List.of(new Target(new Ipv4Address(1), 1));
        var rules = new NodeRules(
                Optional.of(new NodeWays(1, new Ipv4Address(1), nodes)),
                Immutable.sorted(List.<GuestNetwork>of()),
                List.of(),
                1,
                List.of(new PortRules("tcp", Optional.empty(), 1, true, target, 1, target)),
                Immutable.sorted(List.<Ipv4Address>of()));
        var _ = nft.run(TableContent.of(table, transit, rules, false).ruleset().whole(start), "-c", "-f", "-");
    }

    /** Whether the kernel has it, maybe from an earlier life of the daemon. */
    boolean isThere() throws IOException {
        return look.isThere();
    }

    /** When this returns, new connections go by these rules. */
    synchronized void hold(NodeRules rules) throws IOException {
        wanted = Optional.of(rules);
        var next = held.map(known -> known.next(transit, rules))
                .orElseGet(() -> TableContent.of(table, transit, rules, patient));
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

    /** False when the kernel does not hold what it was told: then the whole table is to be told anew. */
    private boolean takes(String changes) {
        try {
            nft.change(changes);
            return true;
        } catch (IOException differs) {
            LOG.debug("the table is made anew: {}", differs.getMessage());
            return false;
        }
    }

    private TableContent replace(NodeRules rules, TableContent next) throws IOException {
        try {
            WholeTable.tell(nft, next.ruleset(), start);
            return next;
        } catch (IOException failure) {
            var plain = TableContent.of(table, transit, rules, false);
            if (!patient || !takes(plain.ruleset().whole(start))) {
                throw failure;
            }
            LOG.warn("the kernel has no timeouts of single connections: it forgets those that one side has closed after"
                    + " net.netfilter.nf_conntrack_tcp_timeout_close_wait seconds");
            patient = false;
            return plain;
        }
    }

    /** Puts back what somebody has taken away, such as {@code nft flush ruleset} does. For one thread at a time; no change waits for its look. */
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
            LOG.warn("the table {} was changed by somebody else, and is made anew", table);
            held = Optional.empty();
            hold(wanted.orElseThrow());
        }
    }

    /** After which the kernel forgets a connection that one side has closed; empty where the table says when. */
    synchronized Optional<Duration> closeWait() throws IOException {
        // By lines: the kernel gives a setting only to the first read, and readString begins with one byte.
        return patient
                ? Optional.empty()
                : Files.readAllLines(CLOSE_WAIT).stream()
                        .findFirst()
                        .map(Long::parseLong)
                        .map(Duration::ofSeconds);
    }

    /** Takes the table away. */
    synchronized void remove() throws IOException {
        wanted = Optional.empty();
        held = Optional.empty();
        var _ = nft.run(Ruleset.removal(table), "-f", "-");
    }
}
