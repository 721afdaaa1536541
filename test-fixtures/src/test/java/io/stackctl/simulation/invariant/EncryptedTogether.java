package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Vxlan;
import io.stackctl.simulation.engine.World;
import java.util.List;
import java.util.Optional;

/** No task is scheduled on a node without WireGuard while other nodes keep tasks on the same encrypted network. */
final class EncryptedTogether implements Invariant {
    private ClusterState before = ClusterState.EMPTY;

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task)) {
                var was = before.tasks().get(task.key()).flatMap(Task::node);
                var placed = world.state.tasks().get(task.key()).flatMap(Task::node);
                if (was.isEmpty() && placed.isPresent()) {
                    check(world, task, placed.get());
                }
            }
        }
        before = world.state;
    }

    private void check(World world, Task task, NodeId node) {
        if (world.state.nodes().get(node).map(Node::encrypts).orElse(true)) {
            return;
        }
        for (var given : task.addresses()) {
            if (!isEncrypted(world.state, given.network())) {
                continue;
            }
            for (var other : world.tasks()) {
                boolean elsewhere = other.node().isPresent()
                        && !other.node().equals(Optional.of(node))
                        && other.addresses().stream()
                                .anyMatch(its -> its.network().equals(given.network()));
                Violation.unless(
                        !elsewhere || !stays(world.state, other) || !stays(before, other),
                        "%s has no WireGuard and gets %s, but %s is on the same network",
                        node,
                        task,
                        other);
            }
        }
    }

    private static boolean isEncrypted(ClusterState state, NetworkId network) {
        return state.networks()
                .get(network)
                .flatMap(Network::vxlan)
                .filter(Vxlan::encrypted)
                .isPresent();
    }

    private static boolean stays(ClusterState state, Task task) {
        return state.tasks()
                .get(task.key())
                .filter(known -> known.shouldRun()
                        && known.alive()
                        && known.node()
                                .flatMap(id -> state.nodes().get(id))
                                .filter(Node::keepsTasks)
                                .isPresent())
                .isPresent();
    }
}
