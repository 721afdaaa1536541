package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.AgentDisk;
import io.stackctl.simulation.engine.World;
import java.util.List;
import java.util.Optional;

/**
 * A property that must always hold. An implementation overrides the hooks that it needs and throws a {@link Violation}.
 */
public interface Invariant {
    /** A component wrote a task. {@code state} includes all writes up to that point. */
    default void changed(World world, String who, ClusterState state, Optional<Task> was, Task is) {}

    /** A component removed a task. */
    default void removed(World world, String who, Task task) {}

    /** An agent is about to start a process. */
    default void beforeStart(World world, NodeId node, TaskKey task) {}

    /** A program has written a file. */
    default void written(World world, AgentDisk.Write write) {}

    /** A transaction was committed, and the world has the resulting state. */
    default void committed(World world, List<Change> changes) {}

    /** The state has changed. */
    default void afterCommit(World world) {}

    /** An event was processed, and the leader has had its turn. */
    default void afterStep(World world) {}

    /** The faults stopped long ago. */
    default void atTheEnd(World world) {}
}
