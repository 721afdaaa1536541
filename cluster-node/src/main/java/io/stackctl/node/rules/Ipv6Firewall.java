package io.stackctl.node.rules;

import io.stackctl.node.tunnel.HostProgram;
import java.io.IOException;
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

    /** When this returns, new connections go by these rules. */
    synchronized void follow(Ipv6Rules rules, MovedConnections connections) throws IOException {
        if (before.bridges().isEmpty() && !rules.bridges().isEmpty()) {
            passes = accept.holdForwarded();
        }
        table.hold(passes ? rules : rules.withoutPorts());
        connections.follow(before, rules);
        before = rules;
        bridges.follow(rules.bridges());
    }

    synchronized boolean isStale() {
        return table.isStale();
    }

    /** Puts back what others have taken away. */
    void check() throws IOException {
        // Not under the lock: the programs may wait for others, and no change is to wait with them.
        if (isInUse()) {
            table.check();
            restore(accept.holdForwarded());
        }
    }

    private synchronized boolean isInUse() {
        return !before.bridges().isEmpty();
    }

    private synchronized void restore(boolean accepted) throws IOException {
        if (isInUse()) {
            passes = accepted;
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
