package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.FormerAddresses;
import io.stackctl.schedule.SlotTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes ended tasks beyond the history limit, then unreferenced objects. */
final class Reaper implements Stage {
    /** A shorter history needs its room for the newest task and the failure before it. */
    private static final int MIN_HISTORY_WITH_BLAMED_TASK = 3;

    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            int history = draft.state().settings().taskHistory();
            Optional<Task> evidence = RemovedFailure.of(draft, service);
            Optional<String> blamed = history >= MIN_HISTORY_WITH_BLAMED_TASK ? blamedTask(service) : Optional.empty();
            var containers = new SlotContainers(draft, service);
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                reap(draft, slotTasks, history, evidence, blamed, containers);
            }
            if (service.removing() && draft.state().tasks().of(service.id()).isEmpty()) {
                remove(draft, service);
            }
        }
        UnreferencedObjects.removeSpecs(draft);
        ReservedAddresses.releaseExpired(draft);
        if (draft.sweeps()) {
            UnreferencedObjects.removeNetworks(draft);
            UnreferencedObjects.removeStacks(draft);
            UnreferencedObjects.removeSecretsAndConfigs(draft);
            UnusedCredentials.run(draft);
            UnreferencedObjects.expireRequestResults(draft);
            ReleaseTransitions.run(draft);
        }
    }

    /** The report of a paused rollout advises this task's log, which the restarts would push out within a minute. */
    private static Optional<String> blamedTask(Service service) {
        return service.progress() instanceof Progress.Paused paused
                ? paused.cause().failedTask()
                : Optional.empty();
    }

    private static void remove(TickDraft draft, Service service) {
        var changes = new ArrayList<Change>(List.of(new Change.RemoveService(service.id())));
        FormerAddresses.record(draft.state(), service).ifPresent(changes::add);
        draft.put(changes);
    }

    /** Always keeps a slot's newest task, because it marks a slot whose restarts are exhausted. */
    private static void reap(
            TickDraft draft,
            SlotTasks slotTasks,
            int history,
            Optional<Task> evidence,
            Optional<String> blamed,
            SlotContainers containers) {
        var changes = new ArrayList<Change>();
        int excess = history < 0 ? 0 : slotTasks.tasks().size() - Math.max(1, history);
        for (var task : slotTasks.tasks()) {
            boolean removable = isReapable(task) && (task.desired() == Desired.REMOVE || task.alive());
            boolean beyondHistory = excess > 0
                    && isReapable(task)
                    && !task.equals(slotTasks.newest())
                    && !blamed.equals(Optional.of(task.id().value()));
            if ((removable || beyondHistory) && !task.equals(evidence.orElse(null))) {
                // A task that stays for its container must not push a later failure out of the history.
                if (!containers.mustKeep(slotTasks, task)) {
                    changes.add(new Change.RemoveTask(task.key()));
                }
                excess--;
            }
        }
        if (!changes.isEmpty()) {
            draft.put(changes);
        }
    }

    /** Whether the task is unwanted and no agent runs it. A task that was never scheduled leaves nothing behind. */
    private static boolean isReapable(Task task) {
        return !task.shouldRun() && (!task.alive() || task.node().isEmpty());
    }
}
