package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.TaskAssignment;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the containers on this node whose namespaces a task joins. Only tasks of the desired node state are considered. */
public final class NamespaceOwners {
    static final String WAIT_MESSAGE = "waiting for the container whose namespaces it joins";

    private volatile Collection<TaskAssignment> tasks = List.of();

    public void update(DesiredNodeState nodeState) {
        tasks = nodeState.tasks().values();
    }

    /** The specs of the tasks that are meant to run on this node. */
    List<ServiceSpec> specs() {
        return tasks.stream()
                .filter(NamespaceOwners::shouldRun)
                .map(TaskAssignment::spec)
                .toList();
    }

    /**
     * Returns the engine's mode, such as {@code container:ID}, for each Linux namespace that the task joins; empty
     * while a container that owns one of them is not running.
     */
    Optional<Map<SharedNamespaces.Kind, String>> modes(ContainerRuntime runtime, TaskAssignment task)
            throws RuntimeFailure {
        var modes = new EnumMap<SharedNamespaces.Kind, String>(SharedNamespaces.Kind.class);
        for (var kind : SharedNamespaces.of(task.spec()).keySet()) {
            var owner = owner(task, kind);
            var container = owner.isEmpty()
                    ? Optional.<ContainerState>empty()
                    : runtime.inspect(Labels.containerName(owner.get()))
                            .filter(state -> state.condition() == ContainerState.Condition.RUNNING
                                    && state.label(Labels.TASK)
                                            .equals(Optional.of(owner.get().containerTask())));
            if (container.isEmpty()) {
                return Optional.empty();
            }
            modes.put(kind, "container:" + container.get().container());
        }
        return Optional.of(modes);
    }

    /**
     * Returns the task that created the namespace, following the chain if one task joins another that in turn joins a
     * third. Returns {@code task} itself if it joins no namespace of this kind.
     */
    Optional<TaskAssignment> owner(TaskAssignment task, SharedNamespaces.Kind kind) {
        var snapshot = tasks;
        var current = Optional.of(task);
        // A chain with more links than there are tasks is a cycle.
        for (int links = 0; links <= snapshot.size() && current.isPresent(); links++) {
            var spec = current.get().spec();
            var name = SharedNamespaces.of(spec).get(kind);
            if (name == null) {
                return current;
            }
            current = snapshot.stream()
                    .filter(other -> shouldRun(other)
                            && other.spec().name().equals(name)
                            && SharedNamespaces.joins(spec, other.spec()))
                    .findFirst();
        }
        return Optional.empty();
    }

    private static boolean shouldRun(TaskAssignment task) {
        return task.desired() == Desired.RUNNING;
    }
}
