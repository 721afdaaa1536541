package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.util.Optional;

/**
 * A task starts only after the nodes on its networks know which node it is on, or the acknowledgment timeout has
 * passed.
 */
final class ReachableBeforeStart implements Invariant {
    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> before, Task is) {
        boolean begins = before.isPresent()
                && before.get().desired() == Desired.READY
                && (is.desired() == Desired.RUNNING || is.desired() == Desired.COMPLETE);
        boolean waited = !world.now.isBefore(is.status().at().plus(Limits.ACKNOWLEDGE_WITHIN));
        if (!begins || waited || is.node().isEmpty() || is.placed().equals(Revision.ZERO)) {
            return;
        }
        for (var given : is.addresses()) {
            var gateways = state.networks().get(given.network()).orElseThrow().gateways();
            for (var node : gateways.keySet()) {
                Violation.unless(
                        gateways.size() == 1
                                || World.down(state, node)
                                || state.nodes().get(node).orElseThrow().isOutOfSync()
                                || knows(world, node, is),
                        "%s starts a task before %s knows its location: %s",
                        who,
                        node,
                        is);
            }
        }
    }

    private static boolean knows(World world, NodeId node, Task task) {
        var agent = world.agents.get(node);
        return agent == null || agent.followed().compareTo(task.placed()) >= 0;
    }
}
