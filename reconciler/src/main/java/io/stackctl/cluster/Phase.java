package io.stackctl.cluster;

/**
 * The current state of a task. Agents report it, except that managers set NEW and ASSIGNED, and both can set ORPHANED:
 * the task's host or engine went away, or its lease expired. The last phase is why the task ended, and only FAILED and
 * REJECTED count against its program. A phase only advances in the order declared here, so the greater of two reports is
 * the newer.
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

    /** Whether the task has ended and no longer holds a running container, an address or a reservation. */
    public boolean terminal() {
        return compareTo(COMPLETE) >= 0;
    }

    /** The task's container may be running: a task stays in STARTING until its container is healthy. */
    public boolean started() {
        return this == STARTING || this == RUNNING;
    }

    /** Whether the task failed or was rejected. */
    public boolean failure() {
        return this == FAILED || this == REJECTED;
    }
}
