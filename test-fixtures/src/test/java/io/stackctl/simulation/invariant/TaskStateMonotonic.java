package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.util.Optional;

/**
 * A task's desired state and phase only advance, its identity never changes, and it is assigned to a node only once.
 */
public final class TaskStateMonotonic implements Invariant {
    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> before, Task is) {
        if (before.isEmpty()) {
            return;
        }
        var was = before.get();
        Violation.unless(was.desired().compareTo(is.desired()) <= 0, "%s: desired went back: %s -> %s", who, was, is);
        Violation.unless(was.phase().compareTo(is.phase()) <= 0, "%s: phase went back: %s -> %s", who, was, is);
        Violation.unless(
                was.alive() || was.phase() == is.phase(), "%s: an ended task changed phase: %s -> %s", who, was, is);
        Violation.unless(
                was.slot().equals(is.slot())
                        && was.creationOrder().equals(is.creationOrder())
                        && was.version().equals(is.version()),
                "%s: slot, birth or version changed: %s -> %s",
                who,
                was,
                is);
        Violation.unless(was.node().isEmpty() || was.node().equals(is.node()), "%s moved %s -> %s", who, was, is);
        Violation.unless(
                was.addresses().isEmpty() || was.addresses().equals(is.addresses()),
                "%s: addresses changed: %s -> %s",
                who,
                was,
                is);
    }
}
