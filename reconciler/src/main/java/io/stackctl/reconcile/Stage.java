package io.stackctl.reconcile;

/** One step of a tick. It reads the draft, including the changes of earlier stages, and adds its own changes. */
interface Stage {
    void run(TickDraft draft);
}
