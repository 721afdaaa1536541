package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.FormerAddresses;
import io.stackctl.schedule.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes ended tasks beyond the history limit, then unreferenced objects. */
final class Reaper implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            int history = draft.state().settings().taskHistory();
            Optional<Task> evidence = RemovedFailure.of(draft, service);
            for (var place : draft.slotIndex(service).places()) {
                reap(draft, place, history, evidence);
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
        if (draft.sweeps() || !draft.state().stacks().equals(draft.before().stacks())) {
            ReleaseTransitions.rollBackFailed(draft);
        }
    }

    private static void remove(TickDraft draft, Service service) {
        var changes = new ArrayList<Change>(List.of(new Change.RemoveService(service.id())));
        FormerAddresses.record(draft.state(), service).ifPresent(changes::add);
        draft.put(changes);
    }

    /** Always keeps a slot's newest task, because it marks a slot whose restarts are exhausted. */
    private static void reap(TickDraft draft, Place place, int history, Optional<Task> evidence) {
        var changes = new ArrayList<Change>();
        int excess = history < 0 ? 0 : place.tasks().size() - Math.max(1, history);
        for (var task : place.tasks()) {
            boolean removable = isReapable(task) && (task.desired() == Desired.REMOVE || task.alive());
            boolean beyondHistory = excess > 0 && isReapable(task) && !task.equals(place.newest());
            if ((removable || beyondHistory) && !task.equals(evidence.orElse(null))) {
                changes.add(new Change.RemoveTask(task.key()));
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
