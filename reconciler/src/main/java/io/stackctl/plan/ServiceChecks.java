package io.stackctl.plan;

/** The checks that every planned change of services must pass, whichever operation planned it. */
final class ServiceChecks {
    private ServiceChecks() {}

    /** Adds a refusal to the draft for each check that fails. */
    static void run(PlanDraft draft) {
        PortConflicts.check(draft);
        FixedAddressCheck.run(draft);
        LeftoverWriterCheck.check(draft);
        if (draft.refusals.isEmpty()) {
            ReservationCheck.check(draft);
        }
        if (draft.refusals.isEmpty() && !draft.options().allowPending()) {
            var after = draft.state().with(draft.changes);
            PlacementCheck.check(draft, after);
            if (draft.refusals.isEmpty()) {
                VolumeCheck.check(draft, after);
            }
            if (draft.refusals.isEmpty()) {
                ColocationCheck.check(draft, after);
            }
        }
    }
}
