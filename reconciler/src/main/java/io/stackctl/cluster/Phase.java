package io.stackctl.cluster;

/**
 * What an agent last reported of a task; agents alone write it, but for NEW and ASSIGNED, which managers write, and
 * ORPHANED, which both do: the task was lost with its node, or ended since its node had lost the managers. Of two
 * reports the greater is the newer: a phase only moves down this list.
 */
public enum Phase {
    NEW,
    ASSIGNED,
    ACCEPTED,
    PREPARING,
    READY,
    STARTING,
    RUNNING,
    COMPLETE,
    SHUTDOWN,
    FAILED,
    REJECTED,
    ORPHANED;

    /** The task has ended: it holds no container that runs, no address and no reservation. */
    public boolean terminal() {
        return compareTo(COMPLETE) >= 0;
    }

    /** The task's container may be running: a task stays in STARTING until its container is healthy. */
    public boolean started() {
        return this == STARTING || this == RUNNING;
    }

    /** The task ended against the user's will. */
    public boolean failure() {
        return this == FAILED || this == REJECTED;
    }
}
