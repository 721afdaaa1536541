package io.stackctl.node.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.AllocatedBytes;
import io.stackctl.node.dataplane.rules.EngineSubnet;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.spec.Immutable;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.ViewGuard;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Compares the cost of a remote task change on a node with the same tasks and published ports in a cluster ten times
 * larger.
 */
class ChangeCostTest {
    private static final int TASKS = 10;
    private static final Serving IN = new Serving.InRotation(new Revision(1));

    private static long cost(int nodes, int services) {
        var cluster = new LargeCluster(nodes, 1, services, TASKS, TASKS);
        var nodeStates = DesiredNodeStates.of(cluster.state());
        var before = nodeStates.desiredState(LargeCluster.nodeId(0));
        List<Change> changes = List.of(
                new Change.PutTask(cluster.task(services - 1, 3, 1, IN)),
                new Change.RemoveTask(cluster.task(services - 1, 3, 0, IN).key()));
        var state = nodeStates.state();
        var after = nodeStates
                .next(state.with(changes).restoredAs(state.revision().next(), Instant.EPOCH), changes, ViewGuard.NONE)
                .desiredState(LargeCluster.nodeId(0));
        var clients = NodeClients.NONE.next(before);
        return AllocatedBytes.of(() -> follow(after, clients));
    }

    private static void follow(DesiredNodeState nodeState, NodeClients clients) {
        assertThat(new NodeDnsDirectory(nodeState, clients.next(nodeState)).client(Inet.of(LargeCluster.underlay(0))))
                .isEmpty();
        var served = new ServedPorts(LocalPortFilter.apply(nodeState)).rules(Set.of(), true, Forwarding.ALL);
        assertThat(new FirewallRuleBuilder(nodeState, clients.next(nodeState).hosts())
                        .ipv4(Immutable.sorted(List.<EngineSubnet>of()), 0, served, Forwarding.ALL)
                        .bridges())
                .hasSize(1);
    }

    @Test
    void aNodeWorksForWhatChangesAndNotForWhatThereIs() {
        assertThat(cost(50, 1000)).isLessThan(cost(5, 100) * 3 / 2);
    }
}
