package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/** A container passes only to a task of its slot, on its node and with its settings, and never to one that starts beside its holder. */
final class ContainersStayInTheirSlot implements Invariant {
    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> before, Task is) {
        if (is.origin().isEmpty()) {
            return;
        }
        boolean starts = is.desired() == Desired.RUNNING
                && before.filter(was -> was.desired() == Desired.READY).isPresent();
        ServiceSpec spec = state.spec(is.spec());
        for (Task other : state.tasks().of(is.service())) {
            if (other.containerTask().equals(is.containerTask()) && !other.id().equals(is.id())) {
                boolean same = other.slot().equals(is.slot())
                        && other.node().equals(is.node())
                        && state.spec(other.spec())
                                .withForceUpdate(spec.forceUpdate())
                                .keepsTasksOf(spec);
                Violation.unless(same, "%s gets the container of %s", is, other);
                Violation.unless(
                        !starts || !other.alive() || other.desired() != Desired.RUNNING,
                        "%s starts in the container of %s",
                        is,
                        other);
            }
        }
    }
}
