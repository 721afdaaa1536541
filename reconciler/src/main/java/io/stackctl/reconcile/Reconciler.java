package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import java.util.List;
import java.util.Optional;

/**
 * Computes the changes that move the cluster toward its desired state. It uses no threads, clock or I/O. Everything
 * that a rollout, restart or deadline needs is in the state, so a new leader simply continues to tick.
 */
public final class Reconciler {
    /**
     * The stages run in this order, and each sees the changes of the earlier stages. The order follows the life of a task, so
     * that one transaction can create a task, allow it to start and assign it.
     */
    private static final List<Stage> STAGES = List.of(
            // Where the data is comes first, so that no task is replaced or placed before its volumes are recorded.
            new VolumeOwners(),
            new AnonymousVolumeRecorder(),
            new WrittenVolumeRecorder(),
            new VolumeLocator(),
            new ProjectCopyRecorder(),
            new ProjectMoves(),
            new ReplicaFilesRecorder(),
            new LateWrites(),
            // A promotion needs current standby records, and begins a transfer whose tasks the next stage stops.
            new StandbyRecords(),
            new StandbyPromotions(),
            new VolumeTransfers(),
            new WriterHandover(),
            // Tasks that must leave or have ended get their successors before the slots are counted. A host's shutdown
            // follows the moves, because it stops the tasks that have nowhere to go.
            new Evacuator(),
            new HostShutdowns(),
            new Restarter(),
            // Slots are added and removed before the update, so that it spends no turn on a surplus slot.
            new Replicator(),
            new Updater(),
            // This precedes the Starter, so that it sees a namespace's owner stop before the owner's next task starts.
            new NamespaceJoins(),
            // A task needs its addresses to be placed. The Placer follows the Starter, so that a task which need not
            // wait reaches its agent with the permission to run.
            new Allocator(),
            new Starter(),
            new Placer(),
            // The load balancers follow the decisions above. Deletion follows, because those stages read ended tasks.
            new Router(),
            new Reaper(),
            // The Reaper decides the releases, and a failed one is rolled back in the same transaction.
            new FailedReleases());

    private Reconciler() {}

    /**
     * Runs a tick that examines everything.
     *
     * @param state the state after the last transaction; the changes are based on its revision
     * @param ids generates IDs for new objects; some IDs may go unused
     */
    public static Tick tick(ClusterState state, Observed observed, Ids ids) {
        var work = TickWork.everything(state).without(observed.skipped(), state);
        return result(work, run(new TickDraft(state, observed, ids, work)));
    }

    /**
     * Runs a tick that skips whatever the {@code tickCache} records as needing no work. If the cache limits the work
     * per tick, the rest is left for later ticks.
     */
    public static Tick tick(ClusterState state, Observed observed, Ids ids, TickCache tickCache) {
        var work = tickCache.workFor(state, observed);
        if (work.isEmpty()) {
            return new Tick(List.of(), work.wakeAt());
        }
        var draft = run(new TickDraft(state, observed, ids, work));
        tickCache.recordIdle(state, work, draft);
        return result(work, draft);
    }

    static List<Stage> stages() {
        return STAGES;
    }

    private static TickDraft run(TickDraft draft) {
        STAGES.forEach(stage -> stage.run(draft));
        return draft;
    }

    /** After any change, tick again immediately, because one change may enable the next. */
    static Tick result(TickWork work, TickDraft draft) {
        var changes = draft.changes();
        var wakeAt = changes.isEmpty() && !draft.reachedChangeLimit()
                ? WakeConditions.earliest(work.wakeAt(), draft.wakeConditions().earliestTimer())
                : Optional.of(draft.now());
        return new Tick(changes, wakeAt);
    }
}
