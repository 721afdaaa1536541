package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import java.util.List;

/** Runs a reconciler tick and reports the effect of each stage. */
public final class StageTrace {
    /** Receives the name of each stage that wrote something, and the state before and after it. */
    @FunctionalInterface
    public interface Listener {
        void ran(String stage, ClusterState before, ClusterState after);
    }

    private StageTrace() {}

    /** Runs a full tick, without a cache. */
    public static Tick tick(ClusterState state, Observed observed, Ids ids, Listener listener) {
        var work = TickWork.everything(state);
        return Reconciler.result(work, run(new TickDraft(state, observed, ids, work), listener));
    }

    /** Runs a tick that skips what the cache knows to be up to date, as the daemon does. */
    public static Tick tick(ClusterState state, Observed observed, Ids ids, TickCache tickCache, Listener listener) {
        var work = tickCache.workFor(state, observed);
        if (work.isEmpty()) {
            return new Tick(List.of(), work.wakeAt());
        }
        var draft = run(new TickDraft(state, observed, ids, work), listener);
        tickCache.recordIdle(state, work, draft);
        return Reconciler.result(work, draft);
    }

    @SuppressWarnings("ReferenceEquality") // A stage without writes keeps the state object.
    private static TickDraft run(TickDraft draft, Listener listener) {
        for (var stage : Reconciler.stages()) {
            var before = draft.state();
            stage.run(draft);
            if (draft.state() != before) {
                listener.ran(stage.getClass().getSimpleName(), before, draft.state());
            }
        }
        return draft;
    }
}
