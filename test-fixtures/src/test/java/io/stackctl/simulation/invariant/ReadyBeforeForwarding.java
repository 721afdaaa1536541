package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.util.Optional;

/** The routing mesh sends traffic to a task only after the task's node is ready to accept it. */
final class ReadyBeforeForwarding implements Invariant {
    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> before, Task is) {
        boolean enters = before.isPresent()
                && before.get().serving() instanceof Serving.Pending
                && is.serving() instanceof Serving.InRotation;
        boolean published = state.services()
                .get(is.service())
                .map(service -> !service.transit().isEmpty())
                .orElse(false);
        boolean alone = state.nodes().size() == 1
                || is.node().flatMap(state.nodes()::get).flatMap(Node::transit).isEmpty();
        if (!enters || !published || alone || World.down(state, is.node().orElseThrow())) {
            return;
        }
        var agent = world.agents.get(is.node().orElseThrow());
        var since = ((Serving.Pending) before.orElseThrow().serving()).since();
        boolean ready = ((Serving.Pending) before.get().serving()).entering()
                && (agent == null || agent.followed().compareTo(since) >= 0);
        Violation.unless(ready, "%s lets other nodes send to a task that its own node refuses: %s", who, is);
    }
}
