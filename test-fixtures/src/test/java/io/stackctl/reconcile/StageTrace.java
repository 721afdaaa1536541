package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import java.util.List;

/** Runs a reconciler tick and reports the effect of each stage. */
public final class StageTrace {
    /** Receives each stage's name and the state before and after it. */
    @FunctionalInterface
    public interface Listener {
        void ran(String stage, ClusterState before, ClusterState after);
    }

    private StageTrace() {}

    /** Runs a full tick, without a memo. */
    public static Tick tick(ClusterState state, Observed observed, Ids ids, Listener listener) {
        var agenda = Agenda.everything(state);
        return Reconciler.result(agenda, run(new Draft(state, observed, ids, agenda), listener));
    }

    /** Runs a tick that skips what the memo knows to be up to date, as the daemon does. */
    public static Tick tick(ClusterState state, Observed observed, Ids ids, Memo memo, Listener listener) {
        var agenda = memo.agenda(state, observed);
        if (agenda.isEmpty()) {
            return new Tick(List.of(), agenda.wakeAt());
        }
        var draft = run(new Draft(state, observed, ids, agenda), listener);
        memo.learn(state, agenda, draft);
        return Reconciler.result(agenda, draft);
    }

    private static Draft run(Draft draft, Listener listener) {
        for (var stage : Reconciler.stages()) {
            var before = draft.state();
            stage.run(draft);
            listener.ran(stage.getClass().getSimpleName(), before, draft.state());
        }
        return draft;
    }
}
