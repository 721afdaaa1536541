package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.rollout.SlotUpdates;

/** Limits how many slots run a service's new spec while a canary is being evaluated. */
final class Canary {
    private Canary() {}

    /** How many more slots may get the service's spec. */
    static int remainingSlots(TickDraft draft, Service service) {
        if (!applies(draft, service)) {
            return Integer.MAX_VALUE;
        }
        int taken = 0;
        for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
            taken += slotTasks.inUse() && SlotUpdates.hasSpec(draft.state(), draft.spec(service), slotTasks) ? 1 : 0;
        }
        return Math.max(0, service.canary().get() - taken);
    }

    /** Whether a new task can be created with the previous spec, for a slot that would exceed the canary size. */
    static boolean canUsePreviousSpec(TickDraft draft, Service service) {
        return applies(draft, service)
                && service.previous()
                        .filter(version -> draft.state().specs().contains(new SpecKey(service.id(), version)))
                        .isPresent();
    }

    /**
     * Whether a canary limit is in effect. Stored state may have a canary on a job; it is ignored, because a job cannot
     * run two versions side by side.
     */
    private static boolean applies(TickDraft draft, Service service) {
        return service.canary().isPresent() && !draft.spec(service).mode().job();
    }
}
