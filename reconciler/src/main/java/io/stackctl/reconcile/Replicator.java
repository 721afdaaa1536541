package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Gives each service the required slots: fills missing slots and empties surplus slots. */
final class Replicator implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            if (service.removing()) {
                draft.slotIndex(service).tasksBySlot().forEach(slotTasks -> clearSlot(draft, slotTasks));
                continue;
            }
            var spec = draft.spec(service);
            if (spec.mode().job() && spec.schedule().isEmpty()) {
                Jobs.removePreviousRun(draft, service);
            }
            var slots = Slots.current(
                    service,
                    spec,
                    draft.slotIndex(service).tasksBySlot(),
                    draft.state().nodes());
            var held = service.stopped()
                    ? StopOrder.deferredSlots(draft, service, slots.surplus())
                    : new ReplacementGate(draft, service).retainedSlots(slots);
            var heldSlots = new TreeSet<Slot>(held.stream().map(SlotTasks::slot).toList());
            slots.surplus().stream()
                    .filter(slotTasks -> !heldSlots.contains(slotTasks.slot()))
                    .forEach(slotTasks -> clearSlot(draft, slotTasks));
            if (spec.schedule().isPresent()) {
                ScheduledRuns.startIfDue(draft, service, spec.schedule().get());
            } else {
                fill(draft, service, slots.missing(), fillLimit(spec.mode(), slots));
            }
        }
    }

    /** The number of slots that may be filled now. A replicated job limits its concurrent tasks. */
    private static int fillLimit(Mode mode, Slots slots) {
        if (!(mode instanceof Mode.ReplicatedJob(int concurrent, int _))) {
            return Integer.MAX_VALUE;
        }
        int active = 0;
        for (var slotTasks : slots.kept()) {
            active += slotTasks.occupants().stream().anyMatch(Task::alive) ? 1 : 0;
        }
        return concurrent - active;
    }

    private static void fill(TickDraft draft, Service service, List<Slot> missing, int limit) {
        if (missing.isEmpty()) {
            return;
        }
        int remaining = limit;
        int ofNewSpec =
                Canary.canUsePreviousSpec(draft, service) ? Canary.remainingSlots(draft, service) : Integer.MAX_VALUE;
        for (var slot : missing) {
            if (remaining <= 0 || !fill(draft, service, slot, ofNewSpec > 0)) {
                return;
            }
            remaining--;
            ofNewSpec--;
        }
    }

    /**
     * Creates a task for an empty slot. It starts only after any task that is still shutting down in that slot has
     * ended.
     */
    private static boolean fill(TickDraft draft, Service service, Slot slot, boolean ofNewSpec) {
        var after = stoppingTask(draft.slotIndex(service).place(slot));
        return draft.put(
                ofNewSpec
                        ? TaskFactory.create(draft, service, slot, after)
                        : TaskFactory.createWithPreviousSpec(draft, service, slot, after));
    }

    private static Optional<TaskId> stoppingTask(Optional<SlotTasks> slotTasks) {
        return slotTasks
                .map(SlotTasks::tasks)
                .flatMap(tasks -> tasks.reversed().stream().filter(Task::alive).findFirst())
                .map(Task::id);
    }

    /** Removes all tasks of the slot. */
    static void clearSlot(TickDraft draft, SlotTasks slotTasks) {
        var changes = new ArrayList<Change>();
        for (var task : slotTasks.tasks()) {
            var leaving = TaskShutdown.begin(draft, task, Desired.REMOVE);
            if (!leaving.equals(task)) {
                changes.add(new Change.PutTask(leaving));
            }
        }
        if (!changes.isEmpty()) {
            draft.put(changes);
        }
    }
}
