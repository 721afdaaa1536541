package io.stackctl.cluster;

/** The features that need a newer manager, agent or client, each with the log format that added it. A feature is deleted, with its checks, once {@link #MINIMUM_FORMAT} has it. */
public enum Feature {
    /** A project's task starts its predecessor's container again. */
    KEPT_CONTAINERS(15),

    /** Nodes report which mounts their tasks have not written, and the cluster remembers where replicas have files. */
    OBSERVED_STORAGE(15),

    /** New networks are encrypted if a node has a public address, unless their option says {@code false}. */
    DEFAULT_ENCRYPTION(14),
    /** Nodes report where a plain stack's task has data, and its replacement stays with that data. */
    WRITTEN_STORAGE(14),
    /** A deploy leaves the services stopped that a user has stopped, and stops the schedules that left its files. */
    STOP_CAUSES(14),
    /** The manager refuses a change with a hazard that was not accepted. */
    HAZARDS(14),
    /** Older managers let only an admin delete a volume. */
    DELETE_VOLUMES_PERMISSION(14),
    /** The hold on a task is stored apart from its ports, so the ports of any starting task can be stored. */
    TASK_HOLDS(14),
    /** A task records the ports of its predecessor, so that its agent can check its health as soon as they open. */
    PREDECESSOR_PORTS(14),
    /** A client tells the leader that its rollback follows a deploy that changed nothing. */
    REPORTED_REFUSALS(14),
    /** The cluster remembers when accepted deploys and removals started, so that earlier ones cannot undo them. */
    COMMAND_ORDER(14),
    /** A stack records how many revisions it keeps. */
    HISTORY_LIMIT(14),
    /** A spec records that its file left the order or the failure action to the cluster. */
    UNSET_ROLLOUT_SETTINGS(14),
    /** A task runs where its predecessor has written a project's file, of which each node has a copy. */
    FILES_PER_NODE(14);

    /** The format of 1.5.0, the oldest release whose daemons and CLIs work with this one. Data of every earlier format still opens. */
    public static final int MINIMUM_FORMAT = 13;

    private final int format;

    Feature(int format) {
        this.format = format;
    }

    public int format() {
        return format;
    }

    /** Whether a cluster or peer with this format has the feature. False for 0: a node that has not described itself. */
    public boolean existsIn(int logFormat) {
        return logFormat >= format;
    }
}
