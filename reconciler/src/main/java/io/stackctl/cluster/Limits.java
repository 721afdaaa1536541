package io.stackctl.cluster;

import java.time.Duration;

/** Size limits for the cluster state and for a single transaction. */
public final class Limits {
    /** The maximum number of changes per tick, unless one atomic batch is larger. A tick that reaches it is followed immediately by another. */
    public static final int CHANGES_PER_TICK = 2_000;

    /** The maximum number of tasks that the leader examines per tick when it has a backlog. */
    public static final int TASKS_PER_TICK = 6_000;

    /**
     * The maximum characters of agent-reported text in the tasks that one tick changes. Keeps the changes within one
     * transaction regardless of how the characters encode.
     */
    public static final int CHARACTERS_PER_TICK = 1_500_000;

    /**
     * The number of a service's slots that a plan examines individually. For a service with more slots, the first slot
     * represents all of them.
     */
    public static final int SLOTS_LOOKED_AT = 100;

    /** The maximum number of restart timestamps stored on a task. */
    public static final int RECENT_RESTARTS = 100;

    /** The default number of revisions retained per stack. */
    public static final int STACK_REVISIONS = 10;

    /** The maximum number of retained revisions that a user can configure. */
    public static final int STACK_REVISIONS_MOST = 100;

    /** The total length of the names that one revision records about the files and variables of its services. */
    public static final int REVISION_INPUT_CHARACTERS = 64 * 1024;

    /**
     * How many request results are retained, and for how long. Clients retry within seconds, so even the busiest
     * cluster still has the result after a leader election.
     */
    public static final int REQUESTS = 50_000;

    public static final Duration REQUEST_AGE = Duration.ofMinutes(10);

    /**
     * How far the number and the age of stored request results may exceed their limits, so that results expire in
     * batches.
     */
    public static final int REQUESTS_AT_ONCE = 5_000;

    public static final Duration REQUEST_AGE_SLACK = Duration.ofMinutes(1);

    /** The maximum size of secrets and configs, in bytes. Both limits match Docker's. */
    public static final int SECRET_BYTES = 500 * 1024;

    public static final int CONFIG_BYTES = 1000 * 1024;

    /** How long unreferenced secrets and configs are retained. */
    public static final Duration UNUSED_CONTENT_AGE = Duration.ofHours(1);

    /** The maximum length, in characters, of an error or message stored on a task. */
    public static final int MESSAGE_LENGTH = 4_096;

    /** The maximum number of warnings stored on a task, each at most {@link #MESSAGE_LENGTH} characters long. */
    public static final int STATUS_WARNINGS = 8;

    /** The maximum length of a container ID. Docker Engine uses 64 characters. */
    public static final int CONTAINER_ID_LENGTH = 128;

    /** The maximum number of host ports that an agent can report for one task. */
    public static final int HOST_PORTS = 1_000;

    /** How long the leader waits for nodes to remove a task from their load balancers. */
    public static final Duration ACKNOWLEDGE_WITHIN = Duration.ofSeconds(10);

    /**
     * The number of consecutive restarts of a slot that use the restart policy's delay. Each further restart doubles
     * the delay.
     */
    public static final int RESTARTS_AT_POLICY_DELAY = 5;

    /** The initial backoff delay if the policy's delay is shorter, and the maximum backoff delay. */
    public static final Duration RESTART_DELAY_LEAST = Duration.ofSeconds(1);

    public static final Duration RESTART_DELAY_MOST = Duration.ofMinutes(5);

    /** A task that runs this long resets the count of consecutive restarts. */
    public static final Duration RESTARTS_FORGIVEN_AFTER = Duration.ofMinutes(10);

    /** The range of dynamically assigned published ports. It matches Docker's. */
    public static final int DYNAMIC_PORT_FIRST = 30_000;

    public static final int DYNAMIC_PORT_LAST = 32_767;

    /** How long tasks that should stop are retained for a node that is down. It matches Docker's. */
    public static final Duration DOWN_NODE_AGE = Duration.ofHours(24);

    /** The maximum number of addresses that a node reports. A host with more uses them for containers. */
    public static final int HOST_ADDRESSES = 32;

    /** The maximum number of routes that a node reports. A host in a large private network may have thousands. */
    public static final int HOST_ROUTES = 64;

    /** The maximum number of attached standalone containers that a node reports. Keeps the node description small. */
    public static final int ATTACHED_CONTAINERS = 64;

    /** The maximum number of names per attached container. */
    public static final int ATTACHED_NAMES = 4;

    /** The maximum number of node-local volumes whose location is recorded. */
    public static final int VOLUMES = 100_000;

    /** The maximum number of network-backed volumes, and of local ones, that one node reports. */
    public static final int REPORTED_VOLUMES = 1_000;

    /** When a volume records the data location of this many replicas, the entries of removed services are dropped. */
    public static final int VOLUME_CLAIMS = 1_000;

    /** How long a volume move or import keeps tasks stopped after the transfer last renewed its lease. */
    public static final Duration VOLUME_TRANSFER_LEASE = Duration.ofSeconds(30);

    private Limits() {}
}
