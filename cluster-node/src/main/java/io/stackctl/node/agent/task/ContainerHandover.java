package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Status;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerRuntime.ContainerSummary;
import io.stackctl.node.docker.ContainerRuntime.Created;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Passes a project's container to the next task of its slot, with that task's name and addresses. Used by one runner thread. */
final class ContainerHandover {
    static final String WAIT_MESSAGE = "waiting for the previous task, whose container it starts again";

    /** A container that exits later has got past its start, so its files are not the likely cause. */
    private static final Duration EARLY_EXIT = Duration.ofMinutes(1);

    private final TaskRunnerContext context;
    private Optional<ContainerState> container = Optional.empty();

    ContainerHandover(TaskRunnerContext context) {
        this.context = context;
    }

    /** Returns whether the container is now the task's. It is not before the task may start and its predecessors have ended. */
    boolean begin(TaskAssignment task) throws RuntimeFailure {
        ContainerRuns runs = context.runs();
        if (task.desired() == Desired.READY
                || (!runs.holds(task) && !runs.others(task).stream().noneMatch(this::mayUseContainer))) {
            return false;
        }
        container = find(task);
        if (container.isPresent() && container.get().condition() == Condition.RUNNING) {
            // Its task was deleted while this node was away, or a client has started it.
            new ContainerStop(context)
                    .run(container.get(), task.spec().container().stopGrace());
            container = find(task);
        }
        runs.takeOver(task, container, context.clock().instant());
        return true;
    }

    private boolean mayUseContainer(TaskAssignment other) {
        Status status = context.reporter().statuses().get(other.key());
        return other.desired() != Desired.READY
                && (status == null || !status.phase().terminal());
    }

    /** Hooks have containers with the same task label. The engine lists the newest container first. */
    private Optional<ContainerState> find(TaskAssignment task) throws RuntimeFailure {
        for (ContainerSummary listed : context.runtime().containers()) {
            if (listed.task().equals(task.containerTask())) {
                Optional<ContainerState> found = context.runtime()
                        .inspect(listed.container())
                        .filter(state -> state.label(Labels.SERVICE).isPresent());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** Creates the task's own container. */
    interface Creation {
        Created create() throws RuntimeFailure;
    }

    /** Readies the container that {@link #begin} found. Creates another, with a warning, if the engine cannot start that one. */
    Created finish(ContainerDefinition definition, Collection<String> namespaceModes, Creation creation)
            throws RuntimeFailure {
        ContainerState found = container.orElse(null);
        if (found == null) {
            return withWarning(creation.create(), "was removed from its node");
        }
        boolean damaged = found.condition() == Condition.DEAD;
        if (!damaged
                && Set.copyOf(found.namespaceOwners())
                        .equals(Set.copyOf(ContainerState.ownersIn(namespaceModes.stream())))) {
            context.runtime().reassign(found, ProjectVolumes.withSubpaths(context, definition));
            return new Created(found.container(), List.of());
        }
        if (found.name().equals(definition.name())) {
            context.runtime().remove(found.container());
        }
        // The new container comes first, because it may take over volumes that would be removed with the old one.
        Created created = creation.create();
        context.runtime().remove(found.container());
        return damaged ? withWarning(created, "was damaged") : created;
    }

    private static Created withWarning(Created created, String fate) {
        var warnings = new ArrayList<>(created.warnings());
        warnings.add("its previous container " + fate + ", so the files outside its volumes are new");
        return new Created(created.container(), warnings);
    }

    /** The advice for a task that does not come up; empty if its container is new. */
    static Optional<String> advice(TaskRunnerContext context, TaskAssignment task) {
        return context.runs()
                .of(task)
                .flatMap(ContainerRuns.Run::previousStart)
                .map(_ -> "if the container's files from an earlier run are the cause, discard them with: "
                        + ProjectLifecycle.recreateCommand(task.spec()));
    }

    /** The advice for a container that has failed soon after its start. */
    static Optional<String> adviceAfterExit(TaskRunnerContext context, TaskAssignment task, ContainerState exited) {
        boolean early = exited.startedAt()
                .flatMap(start -> exited.finishedAt().filter(start.plus(EARLY_EXIT)::isAfter))
                .isPresent();
        return advice(context, task).filter(_ -> early && !exited.outOfMemory());
    }
}
