package io.stackctl.cluster;

/** The desired state of a task, set by the managers. It only advances in the order declared here. */
public enum Desired {
    /** Pull the image, create the container, and wait. */
    READY,
    RUNNING,
    /** Run to successful completion. Used for the tasks of jobs. */
    COMPLETE,
    /** Stop, and remain in the task history. */
    SHUTDOWN,
    /** Stop, then delete the task. */
    REMOVE
}
