package io.stackctl.cluster;

/** What a node has observed of a mount that may relax a rule. A mount without such an observation counts as written. */
public enum Unwritten {
    /** The storage has the files of the image or the project, and no task has changed them. */
    ORIGINAL,
    /** Nothing has changed there since the task started, but the task can still write, if only as it stops. */
    SO_FAR,
    /** The task has ended, and nothing changed there while it ran. */
    BY_TASK
}
