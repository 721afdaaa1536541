package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.SharedNamespaces;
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
    public void run(Draft draft) {
        for (var service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            if (Colocation.hasPeers(draft.spec(service))) {
                // Examine the service in every tick, because its placement depends on the tasks of other services.
                draft.keepAwake(service);
            }
            // Do not replace a job's tasks, because a job must not run twice.
            if (!draft.spec(service).mode().job()) {
                for (var place : draft.slotIndex(service).places()) {
                    Replacement.suspend(draft, service, place, task -> hasLostOwner(draft, service, task));
                }
            }
        }
    }

    private static boolean hasLostOwner(Draft draft, Service service, Task task) {
        if (task.desired() == Desired.READY
                || SharedNamespaces.of(draft.spec(task)).isEmpty()) {
            return false;
        }
        draft.keepAwake(service);
        // The tasks of a lost node are replaced, or left to finish, as their restart policy says.
        return !draft.isLost(task.node())
                && SharedNamespaces.owners(draft.spec(task)).stream()
                        .anyMatch(name -> owner(draft, task, name)
                                .filter(owner ->
                                        startedTasks(draft, owner, task).size() == 1)
                                .isEmpty());
    }

    /** Why the task may not start yet; empty if it may. */
    static Optional<WaitReason> obstacle(Draft draft, Task task) {
        return awaitedOwner(draft, task)
                .map(WaitReason.NamespaceOwner::new);
    }

    

    /** Whether the owner that the task waits for is still rolling out, or has become joinable since the last check. */
    static boolean ownerMayBecomeJoinable(Draft draft, Task task) {
        return awaitedOwner(draft, task)
                .map(name -> owner(draft, task, name)
                        .filter(owner -> owner.progress() instanceof Progress.Rolling
                                // Exclude owners that join namespaces too, or two that join each other would wait
                                // forever.
                                && SharedNamespaces.of(draft.spec(owner)).isEmpty())
                        .isPresent())
                .orElse(true);
    }

    private static Optional<String> awaitedOwner(Draft draft, Task task) {
        return SharedNamespaces.owners(draft.spec(task)).stream()
                .filter(name -> owner(draft, task, name)
                        .filter(owner -> isJoinable(draft, owner, task))
                        .isEmpty())
                .findFirst();
    }

    /**
     * Whether the task can join the owner's task on its node. An owner's task that an update is about to replace is not
     * joined, because the joining task would then have to restart.
     */
    private static boolean isJoinable(Draft draft, Service owner, Task task) {
        var started = startedTasks(draft, owner, task);
        if (started.size() != 1) {
            return false;
        }
        var current = started.getFirst();
        boolean replaced = owner.progress() instanceof Progress.Rolling
                && draft.slotIndex(owner)
                        .place(current.slot())
                        .filter(place -> place.staying().size() > 1)
                        .isPresent();
        return current.staying() && current.phase().compareTo(Phase.STARTING) >= 0 && !replaced;
    }

    private static Optional<Service> owner(Draft draft, Task task, String name) {
        return draft.volumes()
                .service(name)
                .flatMap(owner -> draft.state()
                        .services()
                        .get(owner.id())
                        .filter(current -> SharedNamespaces.joins(draft.spec(task), draft.spec(current))));
    }

    /** The owner's tasks on the task's node that were allowed to run, and were not told to stop. */
    private static List<Task> startedTasks(Draft draft, Service owner, Task task) {
        return draft.state()
                .tasks()
                .of(owner.id())
                .values()
                .filter(other -> other.alive() && other.wanted() && other.desired() != Desired.READY)
                .filter(other -> other.node().isPresent() && other.node().equals(task.node()))
                .toList();
    }
}
