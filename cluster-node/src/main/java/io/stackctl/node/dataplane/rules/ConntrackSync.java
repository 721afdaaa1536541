package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.conntrack.ClosingConnections;
import io.stackctl.node.dataplane.conntrack.ConnectionSelector;
import io.stackctl.node.dataplane.conntrack.ConnectionTable;
import io.stackctl.node.dataplane.conntrack.ConntrackDeletionQueue;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Keeps the kernel's connection tracking entries consistent with the node's rules. */
final class ConntrackSync {
    private final ConnectionTable foreground = new ConnectionTable();
    /** A second instance, so that background deletions do not block updates. */
    private final ConnectionTable background = new ConnectionTable();

    private final ConntrackDeletionQueue deletions = new ConntrackDeletionQueue(background::delete);
    private final ClosingConnections closing =
            new ClosingConnections(background::deleteClosed, ClosingConnections.SCAN_INTERVAL);

    /** When this returns, no datagram is routed to a task that was removed from the rules. */
    void apply(NodeRules before, NodeRules after) {
        foreground.delete(StaleConnections.between(before, after));
        deletions.add(StaleConnections.pinnedToProxy(before, after, new PublishedHostAddresses(after.bridges())));
        drain(DrainingTasks.between(before, after));
    }

    void apply(Ipv6Rules before, Ipv6Rules after) {
        foreground.delete(StaleConnections.between(before, after));
        drain(DrainingTasks.between(before, after));
    }

    /**
     * Deletes the entries of these tasks' closed connections now, because a task may be stopped as soon as the node
     * confirms the revision. Connections that are still open are handled in the background.
     */
    private void drain(List<InetAddress> tasks) {
        closing.add(foreground.deleteClosed(Set.copyOf(tasks)));
    }

    /**
     * Called when the node's nftables table is first created. Deletes the entries of DNS flows that began before the
     * table redirected them.
     */
    void onTableCreated(NodeRules rules) {
        deletions.add(StaleConnections.unredirectedDnsFlows(rules));
    }

    /** Deletes the entries of all connections that these addresses serve, in the background. */
    void resetConnections(List<InetAddress> addresses) {
        deletions.add(addresses.stream().map(ConnectionSelector::servedBy).toList());
    }

    void awaitReset(Predicate<InetAddress> addresses) {
        try {
            deletions.await(addresses);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    void release() {
        foreground.close();
        background.close();
    }
}
