package io.stackctl.node.limits;

import java.time.Duration;

/**
 * Limits and timeouts of the agent: leases, reconnection, and waiting for the engine and for applications. Daemon-wide
 * limits are in {@link io.stackctl.node.limits.Limits}.
 */
public final class AgentLimits {
    /** The number of lines that are read from the log of a failed hook. */
    public static final int HOOK_OUTPUT_LINES = 10;

    /** The time that a process has to exit if its {@code pre_stop} hooks have used up its stop grace period. */
    public static final Duration GRACE_AFTER_HOOKS = Duration.ofSeconds(1);

    private AgentLimits() {}

    /** Maximum unanswered heartbeats tracked per session. The leader responds to the newest. */
    public static final int MAX_UNACKNOWLEDGED_HEARTBEATS = 64;

    /**
     * If the node's lease has not been renewed for this long, it may have kept tasks from starting, so the next renewal
     * checks the tasks again.
     */
    public static final Duration LEASE_STALE_AFTER = Duration.ofSeconds(3);

    /**
     * A task with a lease is started only if it can run for longer than this before the lease would force it to stop.
     */
    public static final Duration MIN_LEASE_TO_START = Duration.ofSeconds(2);

    /**
     * How long a task's shutdown is delayed while this node's own DNS and load balancers still route to it. Managers
     * wait equally long for other nodes.
     */
    public static final Duration LOCAL_DRAIN_TIMEOUT = io.stackctl.cluster.Limits.ACKNOWLEDGE_WITHIN;

    /** How long the response to {@code docker stop} waits for the release of ports, which needs the managers. */
    public static final Duration PORT_RELEASE_TIMEOUT = Duration.ofSeconds(5);

    /** Poll interval for tasks with an expired lease, until they have stopped. */
    public static final Duration LEASE_POLL_INTERVAL = Duration.ofMillis(500);

    /** How long a starting daemon waits for tasks to stop whose lease expired while it was down. */
    public static final Duration EXPIRED_LEASE_STOP_TIMEOUT = Duration.ofSeconds(5);

    /**
     * On a node that reconnects after an outage, how long a stale container may take to stop, beyond its stop grace
     * period, before other tasks start alongside it.
     */
    public static final Duration STALE_TASK_TIMEOUT = Duration.ofSeconds(30);

    /**
     * How often a node that has reconnected after an outage checks that its engine still responds, while stale
     * containers are stopping.
     */
    public static final Duration STALE_TASK_POLL_INTERVAL = Duration.ofSeconds(5);

    /**
     * How long an engine may be unresponsive before the tasks that have no running process are rescheduled. An engine
     * upgrade takes no longer than this. Tasks whose processes are alive stay in place.
     */
    public static final Duration ENGINE_GRACE = Duration.ofSeconds(30);

    /**
     * The budget for rendering one template, counted in characters and evaluation steps. It amounts to about a second,
     * and tens of megabytes.
     */
    public static final long MAX_TEMPLATE_WORK = 16 << 20;

    /** Maximum size of a secret or config rendered from a template. It stays in memory for the life of its task. */
    public static final int MAX_RENDERED_BYTES = 4 << 20;

    /** Shortest interval between checks of a task that is not listening on its published port. */
    public static final Duration MIN_LISTEN_POLL_INTERVAL = Duration.ofMillis(10);

    /**
     * Longest interval between those checks, and therefore the longest that the "not listening" warning remains after
     * the task starts to listen.
     */
    public static final Duration MAX_LISTEN_POLL_INTERVAL = Duration.ofMinutes(1);

    /** How long an application may take to listen on its port before its task reports what it is waiting for. */
    public static final Duration LISTEN_REPORT_DELAY = Duration.ofSeconds(3);

    /**
     * How long a task without a health check is kept out of service while it is not listening. This is long enough even
     * for slow applications to start.
     */
    public static final Duration LISTEN_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Delay before the node scans for orphaned resources after a change that is not expected to leave any. The delay
     * batches the scans.
     */
    public static final Duration SWEEP_DELAY = Duration.ofSeconds(10);

    /** Maximum containers being created or started concurrently on one engine. More would slow each one down. Shared fairly between stacks. */
    public static final int MAX_STARTS_IN_FLIGHT = 4;

    /** How long a task waits for a permit to be created or started before its status reports the wait. */
    public static final Duration START_WAIT_REPORT_DELAY = Duration.ofSeconds(5);

    /**
     * How long after the stop grace period the agent gives up on a container that cannot be stopped. It does not give
     * up on one that may write data.
     */
    public static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    /** How many times an engine call is attempted before the task fails with its error. */
    public static final int MAX_ENGINE_ATTEMPTS = 5;

    /** Maximum characters of health check output included in a task's error. */
    public static final int MAX_PROBE_OUTPUT_LENGTH = 500;

    /** How often a starting task looks for its first failed health check, for which the engine sends no health event. */
    public static final Duration FAILED_CHECK_POLL_INTERVAL = Duration.ofSeconds(2);

    /** The time between the end of an early health check and the start of the next. */
    public static final Duration EARLY_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Maximum early health checks of a task. Afterward, only the engine checks it. */
    public static final int MAX_EARLY_CHECKS = 300;

    /** Shortest interval between two reports of a starting task's health check output. */
    public static final Duration FAILED_CHECK_REPORT_INTERVAL = Duration.ofSeconds(15);

    /** Maximum reports of a starting task's health check output. Each is a write to the cluster state. */
    public static final int MAX_FAILED_CHECK_REPORTS = 5;

    /** Maximum task statuses in one message to the managers. */
    public static final int MAX_REPORTS_PER_MESSAGE = 1_000;

    /** Stop grace period of a container whose task the managers no longer know. */
    public static final Duration UNKNOWN_TASK_GRACE = Duration.ofSeconds(10);

    /** Stop grace period of a container that was started manually although its task is not supposed to run. */
    public static final Duration MANUAL_START_GRACE = Duration.ofSeconds(2);

    /** How long a task's container may stay paused before the agent unpauses it. */
    public static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(10);

    /** Poll interval for a container that is paused, or has had no health check since it was paused. */
    public static final Duration PAUSE_POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * How long a node must fail to apply an update before it reports the cause. Well below the time after which
     * managers mark it out of sync.
     */
    public static final Duration SYNC_ERROR_AFTER = Duration.ofSeconds(3);

    /** Maximum length of a reported sync error. */
    public static final int MAX_SYNC_ERROR_LENGTH = 500;

    /**
     * How long one pass of applying the desired node state may spend creating missing networks before DNS and load
     * balancing are updated. The remaining networks are left for the next pass.
     */
    public static final Duration NETWORK_SETUP_PASS_TIMEOUT = Duration.ofSeconds(1);

    /** How long a task waits for its node's DNS and load balancing. It then starts anyway, because it may not need them. */
    public static final Duration NETWORK_READY_TIMEOUT = Duration.ofSeconds(30);

    /** How often a wait for networks checks whether it should end. */
    public static final Duration NETWORK_POLL_INTERVAL = Duration.ofMillis(500);

    /** How often a task checks again for a volume that has disappeared. */
    public static final Duration VOLUME_POLL_INTERVAL = Duration.ofSeconds(1);

    /** How often a task checks whether the container whose namespaces it joins has started. */
    public static final Duration NAMESPACE_POLL_INTERVAL = Duration.ofMillis(250);

    /** Delay before the second attempt to open a session. It doubles with each further attempt. */
    public static final Duration MIN_RECONNECT_DELAY = Duration.ofMillis(100);

    /**
     * Maximum delay between attempts to open a session. Well below the node-down timeout, so that nodes reconnect to a
     * returning manager in time.
     */
    public static final Duration MAX_RECONNECT_DELAY = Duration.ofSeconds(2);

    /**
     * Delay before the second attempt to work for a cluster that is too old. Each attempt makes the node ready and restarts
     * the leader's wait for its leases, so the delay exceeds the node-down timeout, and doubles to outlast a long lease.
     */
    public static final Duration MIN_OLDER_CLUSTER_DELAY = Duration.ofMinutes(1);

    /** Maximum delay between attempts to work for a cluster that is too old. */
    public static final Duration MAX_OLDER_CLUSTER_DELAY = Duration.ofHours(1);

    /** Maximum concurrent client commands in a node's containers, shared fairly between stacks. */
    public static final int MAX_COMMANDS = 64;

    /** How long a one-off task waits for its client to attach or to reconnect. Clients give up sooner. */
    public static final Duration RUN_CLIENT_TIMEOUT = Duration.ofSeconds(90);

    /** How long after a failed {@code post_start} hook the engine may take to report that the container has exited. */
    public static final Duration HOOK_EXIT_DELAY = Duration.ofSeconds(1);

    /** How often a watching client receives the resource usage of the node's tasks. */
    public static final Duration USAGE_INTERVAL = Duration.ofSeconds(2);

    /** Maximum concurrent usage requests to the engine. */
    public static final int MAX_USAGE_CALLS = 64;

    /** How often an agent checks whether its node description has changed. */
    public static final Duration DESCRIBE_INTERVAL = Duration.ofSeconds(20);

    /** How long a stopping agent waits for its shutdown announcement to be sent. */
    public static final Duration SHUTDOWN_NOTICE_TIMEOUT = Duration.ofSeconds(2);

    /** Minimum interval between writes of task statuses to the node's disk. */
    public static final Duration STATUS_SAVE_INTERVAL = Duration.ofMillis(500);

    /** Idle time after which the desired node state is written in full, replacing its journal. */
    public static final Duration JOURNAL_COMPACTION_DELAY = Duration.ofSeconds(3);

    /**
     * Number of journal entries that also triggers a full write. A killed daemon must replay them all before it serves
     * again.
     */
    public static final int MAX_JOURNAL_ENTRIES = 100;

    /** Journal size in bytes that also triggers a full write. */
    public static final long MAX_JOURNAL_BYTES = 1 << 20;

    /** Time after which unacknowledged reports are sent again. */
    public static final Duration REPORT_RESEND_DELAY = Duration.ofSeconds(10);

    /** A manager that does not accept an agent's first message within this time counts as unreachable. */
    public static final Duration MANAGER_DIAL_TIMEOUT = Duration.ofSeconds(3);
}
