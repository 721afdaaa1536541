package io.stackctl.cluster.format;

/** The features that need a newer manager, agent or client, each with the log format that added it. */
public enum Feature {
    MULTI_NODE_NETWORKS(2),
    IMAGE_PLATFORMS(2),
    /** Older nodes accept DNS records and published ports only as complete lists. */
    FINE_GRAINED_DELTAS(2),
    ATTACHED_CONTAINERS(3),
    /** Operations other than exec. */
    CONTAINER_OPERATIONS(3),
    TASK_ACCESS_RECORDS(3),
    ENCRYPTED_NETWORKS(4),
    IPV6(5),
    TASK_DNS_NAMES(6),
    STORED_QUARANTINES(6),
    /** Includes which client made a change. Older managers treat every client as an admin. */
    GRANTS(7),
    STORED_IMAGES(7),
    ARCHIVES(7),
    HOOKS_AND_DEVICES(7),
    SUBMITTED_FORMS(7),
    VOLUME_LOCATIONS(7),
    VOLUME_COMMANDS(7),
    /** Older nodes give up on a manager after the minimum timeout, whatever the interval. */
    LONG_HEARTBEAT_INTERVALS(7),
    /** Older nodes accept the nodes of the routing mesh only as a complete list. */
    MESH_NODE_DELTAS(7),
    ARCHIVE_SYNC(8),
    BACKUPS(8),
    /** Older managers describe every client as an admin. */
    CALLER_GRANTS(8),
    DEPLOY_SCOPES(8),
    LAST_SCHEDULED_RUN(8),
    NODE_CONDITIONS(8),
    SHARED_NAMESPACES(8),
    TRUST_RULE_TRIGGERS(8),
    WEBHOOKS(8),
    DISK_LIMITS(8),
    DATA_LOSS_FIELD(8),
    ANONYMOUS_VOLUMES(8),
    VOLUME_OWNERS(8),
    VOLUME_LOSS_DETECTION(8),
    DIRECT_VOLUME_TRANSFERS(8),
    /** Older managers would treat the request as an exec with an empty command. */
    PORT_FORWARDING(8),
    ATTACHED_RUNS(9),
    STANDBYS(9),
    VOLUME_SYNC(9),
    SKIPPED_SERVICES(9),
    BACKUP_LINES(9),
    HOST_DIRECTORY_BACKUPS(9),
    REPOSITORY_DAMAGE(9),
    EXTENDED_WEBHOOK_TYPES(9),
    EXACT_VOLUME_SYNC(10),
    VOLUME_PRESENCE_CHECKS(10),

    /** Includes the final copy from a node whose engine is down. */
    HOST_SHUTDOWNS(11),
    /** A node pulls the images of a service before it has a task of it. */
    IMAGE_PREFETCH(11),
    PAGED_FILES(11),
    PROJECT_LABELS(11),

    /** A node keeps the data that an import replaces, and the cluster records the old copy of each failover. */
    KEPT_COPIES(12),
    /** The source of a final copy confirms that no container can write its volumes. */
    WRITER_CHECKS(12),

    /** A node records whose writes a copy of a volume has taken over, and names the copies that it deletes at once. */
    COPY_LINEAGE(13),
    /** A drain moves a project's server whose file has no {@code restart} key. */
    DRAINED_SERVERS(13),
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
    /** A stack records how many revisions it keeps. */
    HISTORY_LIMIT(14);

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
