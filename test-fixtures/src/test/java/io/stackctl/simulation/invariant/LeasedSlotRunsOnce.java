package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Container;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.World;
import java.util.Optional;
import java.util.stream.Stream;

/** A slot with a lease never has two processes, even counting nodes that were lost or removed. */
final class LeasedSlotRunsOnce implements Invariant {
    private static final String WAITS = "until its lease expires";

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        var starting = all(world)
                .flatMap(agent -> Optional.ofNullable(agent.containers.get(key)).stream())
                .filter(container -> container.lease.isPresent())
                .findFirst();
        starting.ifPresent(container -> alone(world, node, key, container));
    }

    private static Stream<Agent> all(World world) {
        return Stream.concat(world.agents.values().stream(), world.gone.stream());
    }

    private static void alone(World world, NodeId node, TaskKey key, Container starting) {
        all(world)
                .forEach(agent -> agent.containers.forEach((other, container) -> Violation.unless(
                        !container.live()
                                || other.equals(key)
                                || beyondReach(world, agent, other, container)
                                || !other.service().equals(key.service())
                                || !container.slot.equals(starting.slot),
                        "%s starts on %s while %s runs on %s, which has a lease",
                        key,
                        node,
                        other,
                        agent.node())));
    }

    /**
     * No lease can stop a process that survives SIGKILL. The managers wait for it while its node is up, or if the node has
     * reported it and is still a member.
     */
    private static boolean beyondReach(World world, Agent agent, TaskKey key, Container container) {
        boolean reported =
                world.state.tasks().get(key).flatMap(Task::stopFailure).isPresent();
        return container.survivedKill && (world.gone.contains(agent) || (world.down(agent.node()) && !reported));
    }

    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> was, Task is) {
        boolean waits = is.waiting().filter(why -> why.contains(WAITS)).isPresent();
        if (waits && !was.map(Task::waiting).equals(Optional.of(is.waiting()))) {
            world.coverage.hit(Fault.LEASE_WAITED_FOR);
        }
    }
}
