package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.function.IntUnaryOperator;

/** The part of {@link Firewall} for networks with IPv6 addresses. Installs nothing if there are no such networks. */
final class Ipv6Firewall {
    private final Ipv6Table table;
    private final Ipv6Bridges bridges;
    private final AcceptRules accept = AcceptRules.findIpv6();
    private Ipv6Rules applied = Ipv6Rules.NONE;
    /** Whether other firewalls allow connections to published ports. */
    private boolean forwardingAllowed;

    Ipv6Firewall(HostProgram nft, HostProgram ip, String table, IntUnaryOperator pickFirstTarget) {
        this.table = new Ipv6Table(nft, table, pickFirstTarget);
        this.bridges = new Ipv6Bridges(ip);
    }

    /** Applies the rules. When this returns, new connections use them. */
    synchronized void apply(Ipv6Rules rules, ConntrackSync connections) throws IOException {
        if (applied.bridges().isEmpty() && !rules.bridges().isEmpty()) {
            forwardingAllowed = accept.ensureForwarded();
        }
        table.apply(forwardingAllowed ? rules : rules.withoutPorts());
        connections.apply(applied, rules);
        applied = rules;
        bridges.apply(rules.bridges());
    }

    synchronized boolean isStale() {
        return table.isStale();
    }

    /** Restores rules and addresses that other programs have removed. */
    void check() throws IOException {
        // Runs without the lock: the programs may wait for other processes, and that must not block updates.
        if (isInUse()) {
            table.check();
            restore(accept.ensureForwarded());
        }
    }

    private synchronized boolean isInUse() {
        return !applied.bridges().isEmpty();
    }

    private synchronized void restore(boolean accepted) throws IOException {
        if (isInUse()) {
            forwardingAllowed = accepted;
            bridges.restore(applied.bridges());
        }
    }

    synchronized void remove() throws IOException {
        table.remove();
        applied = Ipv6Rules.NONE;
    }

    /** Separate from {@link #remove}, because other daemons on this host may need the accept rules. */
    void removeAcceptRules() {
        accept.removeForwarded();
    }
}
