package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotWait;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/*
 * An "owner" is a service whose Linux namespaces a task joins. The task may start, and keep running, only while each
 * owner has exactly one started task on the same node. The owner's next task is started by a later stage, so whenever
 * the owner's task is replaced, this stage sees a moment with zero or two such tasks. No task therefore has to record
 * which container it joined.
 */
/** Replaces a task when the container whose namespaces it joined is stopped or replaced, whatever its restart policy. */
final class NamespaceJoins implements Stage {

    @Override
    public void run(TickDraft draft) {
        for (Service service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            if (Colocation.hasPeers(draft.spec(service))) {
                // Examine the service in every tick, because its placement depends on the tasks of other services.
                draft.keepAwake(service);
            }
            // A job must not run twice, so its tasks are only replaced before they start.
            boolean job = draft.spec(service).mode().job();
            for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                if (job) {
                    Replacement.suspend(draft, service, slotTasks, task -> isStranded(draft, task));
                } else {
                    replaceTasksWithoutOwner(draft, service, slotTasks);
                }
            }
        }
    }

    private static void replaceTasksWithoutOwner(TickDraft draft, Service service, SlotTasks slotTasks) {
        Replacement.suspend(draft, service, slotTasks, task -> {
            if (!hasJoined(draft, task)) {
                return false;
            }
            draft.keepAwake(service); // A change to the owner's tasks does not trigger an examination.
            return hasLostOwner(draft, task);
        });
    }

    /** Whether the task was placed before its owner had a task, and the owner then started on other nodes. */
    private static boolean isStranded(TickDraft draft, Task task) {
        if (task.desired() != Desired.READY
                || !(task.slot() instanceof Slot.Replica)
                || !task.waitsFor(WaitReason.NamespaceOwner.class)) {
            return false;
        }
        List<Task> ownerTasks = awaitedOwner(draft, task).flatMap(name -> findOwner(draft, task, name)).stream()
                .flatMap(owner -> draft.state().tasks().of(owner.id()).values())
                .filter(Task::alive)
                .toList();
        return task.node().isPresent()
                && !ownerTasks.isEmpty()
                && ownerTasks.stream()
                        .allMatch(other -> other.phase() == Phase.RUNNING
                                && !other.node().equals(task.node())
                                && other.creationOrder().compareTo(task.creationOrder()) > 0);
    }

    private static boolean hasJoined(TickDraft draft, Task task) {
        return task.desired() != Desired.READY && joinsNamespaces(draft.spec(task));
    }

    private static boolean hasLostOwner(TickDraft draft, Task task) {
        if (draft.isLost(task.node())) {
            return false; // Its restart policy decides whether it is replaced.
        }
        for (String name : SharedNamespaces.owners(draft.spec(task))) {
            Optional<Service> owner = findOwner(draft, task, name);
            if (owner.isEmpty()
                    || startedTasksOnSameNode(draft, owner.get(), task).size() != 1) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a task must stay, because a service that shares namespaces with it is not prepared on its next node. Joining
     * tasks stop with their owner, and cannot start without it.
     */
    static boolean holdsMove(TickDraft draft, Service service, Task old, Task next) {
        if (next.node().isEmpty() || next.node().equals(old.node()) || !Replacement.isServing(draft, old)) {
            return false;
        }
        boolean holds =
                sharingNamespaces(draft, service).stream().anyMatch(other -> isPreparingMove(draft, other, old, next));
        if (holds) {
            draft.keepAwake(service); // A change to the other service's tasks does not trigger an examination.
        }
        return holds;
    }

    /** The other services that are connected to this one by joins, transitively. */
    private static List<Service> sharingNamespaces(TickDraft draft, Service service) {
        List<Service> siblings = Release.of(draft.state(), service).stream()
                .flatMap(Release::services)
                .toList();
        var found = new ArrayList<>(List.of(service));
        for (int index = 0; index < found.size(); index++) {
            Service member = found.get(index);
            for (Service other : siblings) {
                if ((joins(draft, other, member) || joins(draft, member, other)) && !found.contains(other)) {
                    found.add(other);
                }
            }
        }
        return found.subList(1, found.size());
    }

    private static boolean joins(TickDraft draft, Service service, Service owner) {
        return SharedNamespaces.joins(draft.spec(service), draft.spec(owner));
    }

    /** One prepared task shows that the node has the image. The other slots may wait until it runs, which needs the owner. */
    private static boolean isPreparingMove(TickDraft draft, Service service, Task old, Task next) {
        List<SlotTasks> tasksBySlot = SlotTasks.all(draft.state().tasks().of(service.id()));
        boolean prepared = tasksBySlot.stream()
                .map(SlotTasks::newest)
                .anyMatch(task -> task.alive()
                        && task.node().equals(next.node())
                        && task.phase().compareTo(Phase.READY) >= 0);
        return !prepared && tasksBySlot.stream().anyMatch(slotTasks -> awaitsPreparation(slotTasks, old, next));
    }

    private static boolean awaitsPreparation(SlotTasks slotTasks, Task old, Task next) {
        Task replacement = slotTasks.newest();
        boolean stillOnOldNode = slotTasks.occupants().stream()
                .anyMatch(task -> !task.equals(replacement) && task.node().equals(old.node()));
        if (!stillOnOldNode) {
            return false;
        }
        if (replacement.phase() == Phase.REJECTED) {
            return replacement.node().equals(next.node()); // Its next attempt may not exist yet.
        }
        return replacement.phase().compareTo(Phase.READY) < 0 && !SlotAvailability.lacksNode(replacement);
    }

    /** Why the task may not start yet; empty if it may. */
    static Optional<WaitReason> waitReason(TickDraft draft, Task task) {
        return awaitedOwner(draft, task).map(WaitReason.NamespaceOwner::new);
    }

    /** Whether the owner that the task waits for is still rolling out, or has become joinable since the last check. */
    static boolean ownerMayBecomeJoinable(TickDraft draft, Task task) {
        Optional<String> awaited = awaitedOwner(draft, task);
        if (awaited.isEmpty()) {
            return true;
        }
        return findOwner(draft, task, awaited.get())
                .filter(owner -> SlotWait.NamespaceOwner.isLimitedByRollout(owner, draft.spec(owner)))
                .isPresent();
    }

    private static Optional<String> awaitedOwner(TickDraft draft, Task task) {
        for (String name : SharedNamespaces.owners(draft.spec(task))) {
            Optional<Service> owner = findOwner(draft, task, name);
            if (owner.isEmpty() || !isJoinable(draft, owner.get(), task)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private static boolean isJoinable(TickDraft draft, Service owner, Task task) {
        List<Task> started = startedTasksOnSameNode(draft, owner, task);
        if (started.size() != 1) {
            return false;
        }
        Task ownerTask = started.getFirst();
        return ownerTask.occupiesSlot()
                && ownerTask.phase().compareTo(Phase.STARTING) >= 0
                && !isAboutToBeUpdated(draft, owner, ownerTask);
    }

    /** Such a task is not joined, because the joining task would have to restart with it. */
    private static boolean isAboutToBeUpdated(TickDraft draft, Service owner, Task ownerTask) {
        if (!isRolling(owner)) {
            return false;
        }
        Optional<SlotTasks> slotTasks = draft.slotIndex(owner).place(ownerTask.slot());
        return slotTasks.isPresent()
                && slotTasks.get().occupants().size() > 1
                && !slotTasks.get().occupants().getLast().key().equals(ownerTask.key());
    }

    private static Optional<Service> findOwner(TickDraft draft, Task task, String name) {
        // The index of names dates from the start of the tick, so read the service again.
        Optional<ServiceId> id = draft.volumes().service(name).map(Service::id);
        Optional<Service> named = id.flatMap(draft.state().services()::get);
        return named.filter(owner -> SharedNamespaces.joins(draft.spec(task), draft.spec(owner)));
    }

    /** The owner's tasks that were allowed to run, and were not told to stop. */
    private static List<Task> startedTasksOnSameNode(TickDraft draft, Service owner, Task task) {
        List<Task> started = new ArrayList<>();
        for (Task other : draft.state().tasks().of(owner.id())) {
            boolean sameNode = other.node().isPresent() && other.node().equals(task.node());
            if (sameNode && other.alive() && other.shouldRun() && other.desired() != Desired.READY) {
                started.add(other);
            }
        }
        return started;
    }

    private static boolean joinsNamespaces(ServiceSpec spec) {
        return !SharedNamespaces.of(spec).isEmpty();
    }

    private static boolean isRolling(Service service) {
        return service.progress() instanceof Progress.Rolling;
    }
}
