package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What to send to a node for a task whose assignment cannot be computed or encoded. Omitting the task is harmful: an
 * agent removes the container of a task that it no longer receives, and cannot report such a task as stopped.
 */
public final class FallbackAssignments {
    private static final String UNKNOWN = "unknown";

    private FallbackAssignments() {}

    /**
     * Whether the task should run and has its service's current spec, so that a failure to compute its assignment
     * counts against the service. A failure for an outdated task must not block its replacement.
     */
    public static boolean needed(ClusterState state, Task task) {
        return task.shouldRun()
                && task.alive()
                && state.services()
                        .get(task.service())
                        .filter(service -> service.version().equals(task.version()))
                        .isPresent();
    }

    /**
     * Returns substitute assignments, the most complete first. Empty if the task must be withheld: no container may be
     * created from a partial assignment.
     *
     * @param previous the last assignment of the task that was computed or sent
     */
    public static List<TaskAssignment> of(ClusterState state, Task task, Optional<TaskAssignment> previous) {
        var substitutes = new ArrayList<TaskAssignment>();
        previous.ifPresent(last -> substitutes.add(assignment(task, last.spec(), last.files())));
        if (!task.shouldRun() || task.phase().compareTo(Phase.READY) >= 0) {
            var spec = state.specs().get(task.spec());
            spec.ifPresent(known -> substitutes.add(assignment(task, known, List.of())));
            substitutes.add(assignment(
                    task, spec.map(FallbackAssignments::minimal).orElseGet(() -> placeholder(state, task)), List.of()));
        }
        return substitutes;
    }

    private static TaskAssignment assignment(Task task, ServiceSpec spec, List<AssignedFile> files) {
        return new TaskAssignment(
                task.key(),
                task.version(),
                task.slot(),
                task.desired(),
                spec,
                task.addresses(),
                files,
                task.predecessorPorts(),
                task.origin());
    }

    /**
     * Keeps only what the agent needs for an existing container, including the service's name, by which it finds the
     * container, and the lease, which it must keep enforcing.
     */
    private static ServiceSpec minimal(ServiceSpec spec) {
        return NewService.of(spec.name(), spec.container().image())
                .withMode(spec.mode())
                .withTimings(spec.timings());
    }

    private static ServiceSpec placeholder(ClusterState state, Task task) {
        return NewService.of(
                state.services().get(task.service()).map(Service::name).orElse(UNKNOWN), UNKNOWN);
    }
}
