package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.control.session.FirstAssignments;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.view.DesiredNodeStates;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Whenever a task with a private image or a secret is placed, the manager can build its node's assignments, and they include the registry
 * credentials. Other tasks are covered by {@link DesiredStateConsistent}.
 */
public final class AssignmentsComplete implements Invariant {
    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task)
                    && task.phase() == Phase.ASSIGNED
                    && task.desired() != Desired.REMOVE
                    && task.occupiesSlot()) {
                world.state
                        .tasks()
                        .get(task.key())
                        .filter(Task::occupiesSlot)
                        .ifPresent(placed -> check(world, placed));
            }
        }
    }

    private final Set<TaskKey> checked = new HashSet<>();

    private void check(World world, Task task) {
        var spec = world.state.spec(task.spec());
        boolean isPrivate = spec.container().image().startsWith(ServiceFile.REGISTRY);
        if ((!isPrivate && spec.container().secrets().isEmpty()) || !checked.add(task.key())) {
            return;
        }
        var message = FirstAssignments.of(
                DesiredNodeStates.of(world.state), task.node().orElseThrow());
        boolean sent = message.getLoginsList().stream()
                .anyMatch(login -> login.getServiceId().equals(task.service().value())
                        && login.getLogin().equals(Handlers.CREDENTIALS));
        Violation.unless(sent || !isPrivate, "the node gets no registry credentials for %s", spec.name());
    }
}
