package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which container a project's task starts again, so that the files outside its volumes survive. A node keeps a
 * container for as long as one of its tasks refers to it.
 */
final class SlotContainers {
    private final TickDraft draft;
    private final Service service;
    private @Nullable Set<Slot> missingSlots;

    SlotContainers(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
    }

    /** Whether a task of the service's current spec would start the container of {@code old}, which must then stop first. */
    boolean isContinued(Task old) {
        return !old.moving()
                && suits(old, service.spec())
                && old.node()
                        .flatMap(draft.state().nodes()::get)
                        .filter(node -> node.keepsTasks()
                                && Constraints.match(
                                        draft.spec(service).placement().constraints(), node))
                        .isPresent();
    }

    /** The node that a replica prefers, because its container is there. */
    Optional<VolumeScheduler.Home> home(SlotTasks slotTasks, Task task) {
        return predecessor(slotTasks, task)
                .filter(old -> task.slot() instanceof Slot.Replica && !old.moving())
                .flatMap(Task::node)
                .map(node -> new VolumeScheduler.Home(node, Optional.empty()));
    }

    /** Returns the task as it runs on {@code node}: in its predecessor's container if that is there, and so only after it. */
    Task placed(SlotTasks slotTasks, Task task, NodeId node) {
        Task old = predecessor(slotTasks, task).orElse(null);
        if (old == null || !old.node().equals(Optional.of(node))) {
            return task;
        }
        Task next = task.continuing(old);
        return old.alive() && next.after().isEmpty() ? next.following(old.id()) : next;
    }

    /** Whether an ended task must stay in the state, because its node would otherwise remove a container that is still needed. */
    boolean mustKeep(SlotTasks slotTasks, Task task) {
        return !service.removing()
                && hasContainer(task)
                && !isSuperseded(slotTasks, task)
                && (task.desired() != Desired.REMOVE || service.stopped() || awaitsTask(slotTasks));
    }

    /** Whether the slot of a service that was started again has yet to get its task on a node. */
    private boolean awaitsTask(SlotTasks slotTasks) {
        if (slotTasks.inUse()) {
            return slotTasks.occupants().stream().anyMatch(task -> task.node().isEmpty());
        }
        ServiceSpec spec = draft.spec(service);
        if (slotTasks.slot() instanceof Slot.OnNode(var id)) {
            // A node that is down or paused gets its task later.
            return draft.state()
                    .nodes()
                    .get(id)
                    .filter(node -> node.availability() != Node.Availability.DRAIN
                            && Constraints.match(spec.placement().constraints(), node))
                    .isPresent();
        }
        if (missingSlots == null) {
            List<SlotTasks> all = draft.slotIndex(service).tasksBySlot();
            missingSlots = new TreeSet<>(
                    Slots.current(service, spec, all, draft.state().nodes()).missing());
        }
        return missingSlots.contains(slotTasks.slot());
    }

    private Optional<Task> predecessor(SlotTasks slotTasks, Task task) {
        return slotTasks.tasks().reversed().stream()
                .filter(old -> suits(old, task.spec()) && !isSuperseded(slotTasks, old))
                .findFirst();
    }

    /** Whether {@code old} has a container that is right for the spec. A forced update alone, such as a restart, keeps it. */
    private boolean suits(Task old, SpecKey next) {
        if (!hasContainer(old)) {
            return false;
        }
        ServiceSpec before = draft.spec(old);
        ServiceSpec after = draft.state().spec(next);
        return ProjectLifecycle.keepsContainers(after)
                && isRecreated(old.version()) == isRecreated(next.version())
                && after.withForceUpdate(before.forceUpdate()).keepsTasksOf(before)
                && hasSameFiles(before.container(), after.container());
    }

    private boolean isRecreated(SpecVersion version) {
        return service.recreatedIn()
                .filter(since -> version.compareTo(since) >= 0)
                .isPresent();
    }

    /** The order counts, because a container mounts the node's files by their position. */
    private static boolean hasSameFiles(ContainerSpec one, ContainerSpec other) {
        return one.secrets().equals(other.secrets()) && one.configs().equals(other.configs());
    }

    /** Whether the task's node has a container for it that may have files, and can start that container for another task. */
    private boolean hasContainer(Task task) {
        return ProjectLifecycle.keepsContainers(draft.spec(task))
                && mayHaveRun(task)
                && task.node()
                        .filter(node -> Feature.KEPT_CONTAINERS.existsOn(draft.state(), node))
                        .isPresent();
    }

    private static boolean mayHaveRun(Task task) {
        Status status = task.status();
        return task.origin().isPresent()
                || task.phase().started()
                || status.runningSince().isPresent()
                || status.exitCode().isPresent()
                || (task.phase() == Phase.ORPHANED && status.container().isPresent());
    }

    /** Whether another task has taken the container over, or has taken its place in the slot. */
    private static boolean isSuperseded(SlotTasks slotTasks, Task task) {
        for (Task other : slotTasks.tasks()) {
            if (!other.id().equals(task.id()) && mayHaveRun(other) && supersedes(other, task)) {
                return true;
            }
        }
        return false;
    }

    /** A replacement that failed beside a running task does not supersede that task, and is itself superseded. */
    private static boolean supersedes(Task other, Task task) {
        boolean later = other.creationOrder().compareTo(task.creationOrder()) > 0;
        if (other.containerTask().equals(task.containerTask())) {
            return later;
        }
        if (!later) {
            return other.alive() && other.occupiesSlot() && !task.occupiesSlot();
        }
        if (other.alive()) {
            return !task.alive() || !task.occupiesSlot();
        }
        return !task.alive() && !other.status().at().isBefore(task.status().at());
    }
}
