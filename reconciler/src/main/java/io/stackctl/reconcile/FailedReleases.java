package io.stackctl.reconcile;

/** Rolls back the releases that have failed, after stopping their {@link FailedWriters}. */
final class FailedReleases implements Stage {
    @Override
    public void run(TickDraft draft) {
        if (draft.sweeps() || !draft.state().stacks().equals(draft.before().stacks())) {
            ReleaseTransitions.rollBackFailed(draft);
        }
    }
}
