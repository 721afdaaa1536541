package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.rollout.UpdateOrder;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Replaces the task of an outdated slot. */
final class Replacement {
    private Replacement() {}

    /** Whether the slot has a serving task. */
    static boolean hasServingTask(TickDraft draft, SlotTasks slotTasks) {
        for (Task task : slotTasks.tasks()) {
            if (isServing(draft, task)) {
                return true;
            }
        }
        return false;
    }

    /** A task that is unhealthy or on a lost node can still be in the load balancers, but does not count. */
    static boolean isServing(TickDraft draft, Task task) {
        return task.occupiesSlot() && task.isHealthyInRotation() && task.alive() && !draft.isLost(task.node());
    }

    static boolean isOnDrainedNode(TickDraft draft, SlotTasks slotTasks) {
        return slotTasks.isOccupied()
                && slotTasks
                        .occupants()
                        .getFirst()
                        .node()
                        .flatMap(draft.state().nodes()::get)
                        .filter(node -> node.availability() == Node.Availability.DRAIN)
                        .isPresent();
    }

    /** Whether this is a global service's slot that is only {@linkplain ReplacementGate#retainedSlots retained}. */
    static boolean isOnExcludedNode(TickDraft draft, Service service, SlotTasks slotTasks) {
        return slotTasks.slot() instanceof Slot.OnNode(var id)
                && draft.state()
                        .nodes()
                        .get(id)
                        .filter(node -> !Constraints.match(
                                draft.spec(service).placement().constraints(), node))
                        .isPresent();
    }

    static boolean startsFirst(TickDraft draft, Service service, Task old, Rollout policy) {
        return UpdateOrder.startsFirst(draft.state(), service, draft.spec(service), old, policy);
    }

    /**
     * Atomically puts a new task into the slot. The best old task stays until the new task can take over; tasks that
     * are not running stop immediately.
     */
    static void replace(TickDraft draft, Service service, SlotTasks slotTasks, Rollout policy, Attempts attempts) {
        var old = bestTask(slotTasks);
        boolean keepsOld = old.filter(Replacement::isStartingOrRunning).isPresent();
        boolean startFirst = keepsOld
                && startsFirst(draft, service, old.orElseThrow(), policy)
                && !new SlotContainers(draft, service).isContinued(old.orElseThrow());
        Optional<TaskId> after = startFirst
                ? Optional.empty()
                : Optional.of(old.orElse(slotTasks.newest()).id());
        var changes = new ArrayList<Change>();
        for (var task : slotTasks.occupants()) {
            if (!keepsOld || !task.equals(old.get())) {
                changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN)));
            }
        }
        changes.add(new Change.PutTask(TaskFactory.create(draft, service, slotTasks.slot(), after, attempts)));
        draft.put(changes);
    }

    /**
     * Stops the slot's selected tasks. If that empties the slot, creates a replacement, which starts only when the
     * storage of the stopped tasks is available again.
     */
    static void suspend(TickDraft draft, Service service, SlotTasks slotTasks, Predicate<Task> selected) {
        var changes = new ArrayList<Change>();
        for (var task : slotTasks.tasks()) {
            if (task.occupiesSlot() && task.alive() && selected.test(task)) {
                changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN)));
            }
        }
        if (changes.isEmpty()) {
            return;
        }
        var staying = slotTasks.occupants();
        if (changes.size() == staying.size()) {
            var last = staying.getLast();
            changes.add(new Change.PutTask(TaskFactory.nextAttempt(
                    draft,
                    service,
                    last,
                    Optional.of(last.id()),
                    draft.now(),
                    Restarter.carriedOver(draft, slotTasks, last))));
        }
        draft.put(changes);
    }

    /** The slot's new tasks that are not serving yet while an old task still serves. */
    static List<Task> pendingReplacements(TickDraft draft, Service service, SlotTasks slotTasks) {
        boolean served = slotTasks.occupants().stream()
                .anyMatch(task -> OutdatedTasks.isOutdated(draft, service, task)
                        && task.alive()
                        && task.serving() instanceof Serving.InRotation);
        return slotTasks.occupants().stream()
                .filter(task -> served
                        && !OutdatedTasks.isOutdated(draft, service, task)
                        && !(task.serving() instanceof Serving.InRotation))
                .toList();
    }

    /** The most valuable task: serving before running before neither, and the oldest on a tie. */
    private static Optional<Task> bestTask(SlotTasks slotTasks) {
        return slotTasks.occupants().stream()
                .max(Comparator.comparingInt(Replacement::rank)
                        .thenComparing(Task::creationOrder, Comparator.reverseOrder()));
    }

    private static int rank(Task task) {
        if (task.serving() instanceof Serving.InRotation) {
            return 2;
        }
        return isStartingOrRunning(task) ? 1 : 0;
    }

    private static boolean isStartingOrRunning(Task task) {
        return task.alive() && task.phase().compareTo(Phase.STARTING) >= 0;
    }

    /** Such a move does not wait for the slot's turn in the rollout. */
    private static boolean leavesLostNode(TickDraft draft, List<Task> tasks) {
        return tasks.size() == 2
                && draft.isLost(tasks.getFirst().node())
                && tasks.getFirst().version().equals(tasks.getLast().version());
    }

    /**
     * Stops redundant tasks, which would otherwise start and take over from a working task. There are two cases. A
     * rollback keeps the surviving tasks of the previous spec, so the newer, outdated tasks in their slots are stopped.
     * After a superseded update, all tasks of a slot may be outdated, and only the best one is kept.
     */
    static void dropUnneeded(TickDraft draft, Service service) {
        for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
            var staying = slotTasks.occupants();
            if (staying.size() < 2) {
                continue;
            }
            boolean allOutdated = staying.stream().allMatch(task -> OutdatedTasks.isOutdated(draft, service, task));
            boolean oldestIsCurrent = !OutdatedTasks.isOutdated(draft, service, staying.getFirst());
            if (!(allOutdated || oldestIsCurrent) || leavesLostNode(draft, staying)) {
                continue;
            }
            var kept = allOutdated ? bestTask(slotTasks).orElseThrow() : staying.getFirst();
            for (var task : staying) {
                if (!task.equals(kept) && OutdatedTasks.isOutdated(draft, service, task)) {
                    draft.put(TaskShutdown.begin(draft, task, Desired.SHUTDOWN));
                }
            }
        }
    }
}
