package io.stackctl.node.rules;

import io.stackctl.node.conntrack.ClosingConnections;
import io.stackctl.node.conntrack.ConnectionTable;
import io.stackctl.node.conntrack.Connections;
import io.stackctl.node.conntrack.EndingConnections;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Makes what the kernel remembers of connections follow the node's rules. */
final class MovedConnections {
    private final ConnectionTable atOnce = new ConnectionTable();
    /** Another one, so that no change waits for those that are forgotten meanwhile. */
    private final ConnectionTable meanwhile = new ConnectionTable();

    private final EndingConnections ending = new EndingConnections(meanwhile::forget);
    private final ClosingConnections closing =
            new ClosingConnections(meanwhile::forgetClosed, ClosingConnections.PAUSE);

    /** When this returns, no datagram goes to a task that has left. */
    void follow(NodeRules before, NodeRules after) {
        atOnce.forget(StaleConnections.between(before, after));
        ending.add(StaleConnections.leftWithProxy(before, after, new AskedAddresses(after.bridges())));
        leave(UnledTasks.between(before, after));
    }

    void follow(Ipv6Rules before, Ipv6Rules after) {
        atOnce.forget(StaleConnections.between(before, after));
        leave(UnledTasks.between(before, after));
    }

    /** Most of them before the node confirms, for then the task may be stopped at once. */
    private void leave(List<InetAddress> tasks) {
        closing.add(atOnce.forgetClosed(Set.copyOf(tasks)));
    }

    /** There was no table before these rules. */
    void begin(NodeRules rules) {
        ending.add(StaleConnections.askedBefore(rules));
    }

    /** Returns at once. */
    void end(List<InetAddress> gone) {
        ending.add(gone.stream().map(Connections::answeredBy).toList());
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
