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
    /** The stages run in this order, and each sees the changes of the earlier stages. */
    private static final List<Stage> STAGES = List.of(
            new VolumeOwners(),
            new AnonymousVolumeRecorder(),
            new VolumeLocator(),
            new StandbyRecords(),
            new StandbyPromotions(),
            new VolumeTransfers(),
            new WriterHandover(),
            new Evacuator(),
            new HostShutdowns(),
            new Restarter(),
            new Replicator(),
            new Updater(),
            new NamespaceJoins(),
            new Allocator(),
            new Starter(),
            new Placer(),
            new Router(),
            new Reaper());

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
     * Runs a tick that skips whatever the {@code memo} cache records as needing no work. If the memo limits the work
     * per tick, the rest is left for later ticks.
     */
    public static Tick tick(ClusterState state, Observed observed, Ids ids, Memo memo) {
        var work = memo.workFor(state, observed);
        if (work.isEmpty()) {
            return new Tick(List.of(), work.wakeAt());
        }
        var draft = run(new TickDraft(state, observed, ids, work));
        memo.recordIdle(state, work, draft);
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
