package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.conntrack.ClosingConnections;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.node.dataplane.conntrack.ConnectionTable;
import io.stackctl.node.dataplane.conntrack.EndingConnections;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Keeps the kernel's connection tracking entries consistent with the node's rules. */
final class ConntrackSync {
    private final ConnectionTable atOnce = new ConnectionTable();
    /** A second instance, so that background deletions do not block updates. */
    private final ConnectionTable meanwhile = new ConnectionTable();

    private final EndingConnections ending = new EndingConnections(meanwhile::forget);
    private final ClosingConnections closing =
            new ClosingConnections(meanwhile::forgetClosed, ClosingConnections.PAUSE);

    /** When this returns, no datagram is routed to a task that was removed from the rules. */
    void apply(NodeRules before, NodeRules after) {
        atOnce.forget(StaleConnections.between(before, after));
        ending.add(StaleConnections.leftWithProxy(before, after, new PublishedHostAddresses(after.bridges())));
        leave(DrainingTasks.between(before, after));
    }

    void apply(Ipv6Rules before, Ipv6Rules after) {
        atOnce.forget(StaleConnections.between(before, after));
        leave(DrainingTasks.between(before, after));
    }

    /** Deletes most entries before the node confirms the revision, because the task may be stopped right after that. */
    private void leave(List<InetAddress> tasks) {
        closing.add(atOnce.forgetClosed(Set.copyOf(tasks)));
    }

    /** Called for the first rules, when there was no table before. */
    void begin(NodeRules rules) {
        ending.add(StaleConnections.unredirectedDnsFlows(rules));
    }

    /** Deletes the entries in the background. */
    void end(List<InetAddress> gone) {
        ending.add(gone.stream().map(ConnectionSelector::servedBy).toList());
    }

    void awaitEnd(Predicate<InetAddress> addresses) {
        try {
            ending.await(addresses);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    void release() {
        atOnce.close();
        meanwhile.close();
    }
}
