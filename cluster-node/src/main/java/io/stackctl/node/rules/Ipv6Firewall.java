package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HostProgram;
import io.stackctl.spec.Ipv6Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The part of {@link Firewall} for networks that have IPv6 addresses. Without any there is nothing of it. */
final class Ipv6Firewall {
    private final Ipv6Table table;
    private final Ipv6Bridges bridges;
    private final AcceptRules accept = AcceptRules.findIpv6();
    private Ipv6Rules before = Ipv6Rules.NONE;
    /** Whether other firewalls let published connections pass. */
    private boolean passes;

    Ipv6Firewall(HostProgram nft, HostProgram ip, String table, IntUnaryOperator start) {
        this.table = new Ipv6Table(nft, table, start);
        this.bridges = new Ipv6Bridges(ip);
    }

    /**
     * When this returns, new connections go by these rules.
     *
     * @return what the kernel remembers and the rules do not say any more, in the words of {@code conntrack}
     */
    synchronized List<List<String>> follow(Ipv6Rules rules) throws IOException {
        if (before.bridges().isEmpty() && !rules.bridges().isEmpty()) {
            passes = accept.holdForwarded();
        }
        table.hold(passes ? rules : rules.withoutPorts());
        bridges.follow(rules.bridges());
        var stale = stale(before, rules);
        before = rules;
        return stale;
    }

    synchronized boolean isStale() {
        return table.isStale();
    }

    /** Datagrams know no beginning: who goes on sending would stay with a task that left long ago. */
    private static List<List<String>> stale(Ipv6Rules before, Ipv6Rules after) {
        var stale = new ArrayList<List<String>>();
        for (var bridge : before.bridges()) {
            var now = after.bridges().stream()
                    .filter(other -> other.name().equals(bridge.name()))
                    .findFirst();
            now.ifPresent(known -> bridge.services().forEach((service, tasks) -> {
                var left = known.services().getOrDefault(service, List.of());
                tasks.stream()
                        .filter(task -> !left.contains(task))
                        .forEach(task -> stale.add(List.of(
                                "-D",
                                "-f",
                                "ipv6",
                                "-p",
                                "udp",
                                "--orig-dst",
                                service.toString(),
                                "--reply-src",
                                task.toString())));
            }));
        }
        return stale;
    }

    /** Whatever was answered by that address. */
    static List<String> answeredBy(Ipv6Address gone) {
        return List.of("-D", "-f", "ipv6", "--reply-src", gone.toString());
    }

    /** Puts back what others have taken away. */
    void check() throws IOException {
        // Not under the lock: the program may wait for others, and no change is to wait with it.
        if (isInUse()) {
            restore(accept.holdForwarded());
        }
    }

    private synchronized boolean isInUse() {
        return !before.bridges().isEmpty();
    }

    private synchronized void restore(boolean accepted) throws IOException {
        if (isInUse()) {
            passes = accepted;
            table.check();
            bridges.restore(before.bridges());
        }
    }

    synchronized void remove() throws IOException {
        table.remove();
        before = Ipv6Rules.NONE;
    }

    /** Other daemons of this machine may need it. */
    void removeAccepted() {
        accept.removeForwarded();
    }
}
