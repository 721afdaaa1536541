package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the TCP connections that the host's input rules have accepted in the kernel, so that they do not depend on
 * the daemon. Wherever the host cannot do that, connections reach the proxy's socket instead.
 */
final class InputGate {
    private static final Logger LOG = LoggerFactory.getLogger(InputGate.class);
    private static final Pattern SOURCE_RULE = Pattern.compile("(?m)^\\d+:\\s+(not )?from (?!all)");
    private static final Pattern FORWARDING_OFF =
            Pattern.compile("(?m)^inet (?!lo |default |vx-)(\\S+) forwarding off");

    private final HostProgram nft;
    private final HostProgram ip;
    private final String table;
    private final Optional<Duration> lifetime;
    private final TableCheck tableCheck;
    private List<PortRules> desired = List.of();
    private Optional<Ruleset> applied = Optional.empty();
    private boolean supportsConnectionTimeouts = true;
    private boolean mayExist = true;
    private boolean inspected;

    /** The interface index of the device; empty while the host cannot use the gate. */
    private OptionalInt device = OptionalInt.empty();

    private String loggedObstacle = "";

    /** A gate with a {@code lifetime} stops taking connections that long after the last {@link #apply}. */
    InputGate(HostProgram nft, HostProgram ip, String table, Optional<Duration> lifetime) {
        this.nft = nft;
        this.ip = ip;
        this.table = table;
        this.lifetime = lifetime;
        this.tableCheck = new TableCheck(nft, "ip", table);
    }

    /**
     * When this returns, no new connection uses an earlier target. UDP is left to the proxy, because the input rules
     * evaluate each datagram of a flow without responses.
     */
    synchronized void apply(List<PortRules> ports) throws IOException {
        desired = ports.stream()
                .filter(port ->
                        port.protocol().equals("tcp") && !port.destinations().isEmpty())
                .toList();
        if (!inspected && !desired.isEmpty()) {
            device = inspectHost();
            inspected = true;
        }
        if (device.isPresent()) {
            try {
                write();
                return;
            } catch (IOException unsupported) {
                if (Thread.currentThread().isInterrupted()) {
                    // The daemon is stopping, and the table must outlast it.
                    throw unsupported;
                }
                device = unusable(String.valueOf(unsupported.getMessage()));
            }
        }
        removeTable();
    }

    private void write() throws IOException {
        var before = applied;
        applied = Optional.empty();
        mayExist = true;
        var next = render(supportsConnectionTimeouts);
        if (lifetime.isPresent() || before.isEmpty() || !tryUpdate(before.get(), next)) {
            try {
                TableLoader.load(nft, next, ThreadLocalRandom.current()::nextInt);
            } catch (HostProgram.CommandFailedException rejected) {
                next = render(false);
                TableLoader.load(nft, next, ThreadLocalRandom.current()::nextInt);
                supportsConnectionTimeouts = false;
            }
        }
        applied = Optional.of(next);
        loggedObstacle = "";
    }

    private Ruleset render(boolean withTimeouts) {
        return GateText.of(table, desired, device.orElseThrow(), withTimeouts, lifetime);
    }

    private boolean tryUpdate(Ruleset before, Ruleset next) {
        if (!before.skeleton().equals(next.skeleton())) {
            return false;
        }
        try {
            var changes = next.updateScript(before, ThreadLocalRandom.current()::nextInt);
            if (!changes.isEmpty()) {
                nft.change(changes);
            }
            return true;
        } catch (IOException mismatch) {
            return false;
        }
    }

    /** Follows changes that other programs made to the host. It reads the host without blocking updates. */
    void check() throws IOException {
        synchronized (this) {
            if (desired.isEmpty()) {
                inspected = false;
                return;
            }
        }
        var current = inspectHost();
        boolean intact = current.isPresent() && tableCheck.isIntact();
        synchronized (this) {
            if (inspected) {
                device = current;
                applied = applied.filter(_ -> intact);
                apply(desired);
            }
        }
    }

    private OptionalInt inspectHost() {
        try {
            var obstacle = obstacle();
            return obstacle.isPresent() ? unusable(obstacle.get()) : OptionalInt.of(GateDevice.ensure(ip));
        } catch (IOException failure) {
            // A program that timed out or was interrupted is no reason to turn off a working gate.
            synchronized (this) {
                return device.isPresent() ? device : unusable(String.valueOf(failure.getMessage()));
            }
        }
    }

    /** Finds a setting under which a forwarded connection could fail although a proxied connection works. */
    private Optional<String> obstacle() throws IOException {
        var routing = ip.list("-4", "rule", "show") + ip.list("-4", "netconf", "show");
        if (SOURCE_RULE.matcher(routing).find()) {
            return Optional.of("the host has routing rules for source addresses");
        }
        var disabled = FORWARDING_OFF.matcher(routing);
        if (disabled.find()) {
            return Optional.of("net.ipv4.conf." + disabled.group(1) + ".forwarding is off");
        }
        for (var hook : FilterHook.read(nft, FilterHook.FORWARD)) {
            for (var state : List.of("new", "established")) {
                var packet =
                        new TracedPacket("tcp", OptionalInt.empty(), Set.of(state, "dnat"), true, Optional.empty());
                if (new PacketTrace(hook, packet).outcomes().contains(PacketTrace.Outcome.DROPPED)) {
                    return Optional.of(hook.describe() + " may drop forwarded connections");
                }
            }
        }
        return Optional.empty();
    }

    private synchronized OptionalInt unusable(String obstacle) {
        if (!obstacle.equals(loggedObstacle)) {
            LOG.warn("a daemon restart will interrupt connections to published ports: {}", obstacle);
            loggedObstacle = obstacle;
        }
        return OptionalInt.empty();
    }

    /** Removes the table. Open connections continue. */
    synchronized void remove() throws IOException {
        desired = List.of();
        device = OptionalInt.empty();
        inspected = false;
        removeTable();
    }

    private void removeTable() throws IOException {
        if (mayExist) {
            applied = Optional.empty();
            var _ = nft.run(Ruleset.removeScript(table), "-f", "-");
            mayExist = false;
        }
    }

    /** Separate from {@link #remove}, because other gates on this host share the device. */
    void removeDevice() throws IOException {
        GateDevice.remove(ip);
    }
}
