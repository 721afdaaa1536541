package io.stackctl.node.limits;

import java.time.Duration;

/**
 * The bounds of an agent's leases, of its return after a while, and of its patience with engine and programs, beside those of the
 * daemon in {@link io.stackctl.node.limits.Limits}.
 */
public final class AgentLimits {
    private AgentLimits() {}

    /** Heartbeats of one session that wait for a leader's word; it answers the newest. */
    public static final int BEATS_UNANSWERED = 64;

    /** A lease that was not renewed for this long may hold up tasks: they are looked at when it is. */
    public static final Duration LEASE_REVIVED = Duration.ofSeconds(3);

    /** A task with a lease is started only when at least this long is left until it would have to stop. */
    public static final Duration LEASE_START = Duration.ofSeconds(2);

    /** How long a task that is to end is kept while this node's own names and ports lead to it; managers wait as long for those of others. */
    public static final Duration OWN_TRAFFIC = io.stackctl.cluster.Limits.ACKNOWLEDGE_WITHIN;

    /** How often the tasks of a lease that is over are looked at, until they have ended. */
    public static final Duration LEASE_LOOK = Duration.ofMillis(500);

    /** How long a daemon's start waits for the stop of what ran beyond its lease meanwhile. */
    public static final Duration LEASE_OVERDUE = Duration.ofSeconds(5);

    /**
     * How much longer than its stop grace a container may take to end on a node that comes back, before others start
     * beside it.
     */
    public static final Duration STALE_TASK_PATIENCE = Duration.ofSeconds(30);

    /** How often a node that comes back looks whether its engine still answers, as long as something has to end. */
    public static final Duration STALE_TASK_LOOK = Duration.ofSeconds(5);

    /**
     * How long an engine may be silent before tasks that have no process run elsewhere: an upgrade takes no longer. Those
     * whose processes live on stay.
     */
    public static final Duration ENGINE_GRACE = Duration.ofSeconds(30);

    /** Characters and steps that filling in one template may take: a second or so, and tens of megabytes. */
    public static final long TEMPLATE_WORK = 16 << 20;

    /** The largest secret or config that a template may make; it stays in memory as long as its task. */
    public static final int RENDERED_BYTES = 4 << 20;

    /** How soon a task that does not listen at its published port is looked at again, at the least. */
    public static final Duration LISTEN_LOOK = Duration.ofMillis(10);

    /** How soon it is looked at again at the most: a complaint does not outlive its cause by more. */
    public static final Duration LISTEN_LOOK_LONGEST = Duration.ofMinutes(1);

    /** How long a program may take to listen before its task says what it waits for. */
    public static final Duration LISTEN_SILENCE = Duration.ofSeconds(3);

    /** How long a task without a health check is kept out of service for that: slow programs start in less. */
    public static final Duration LISTEN_PATIENCE = Duration.ofSeconds(30);

    /** After a change that leaves nothing behind, so long passes until the node looks for what belongs to nobody. */
    public static final Duration SWEEP_LATER = Duration.ofSeconds(10);

    /** Containers of one engine that are made or started at one time; more make each slower. */
    public static final int STARTS_IN_FLIGHT = 4;

    /** How often an engine's failure is met with another try before the task ends with it. */
    public static final int ENGINE_TRIES = 5;

    /** Characters of a health check's output that end up in a task's error. */
    public static final int PROBE_OUTPUT = 500;

    /** Statuses of tasks in one message to the managers. */
    public static final int REPORTS_PER_MESSAGE = 1_000;

    /** Between the stop signal and the kill, for a container whose task no manager knows any more. */
    public static final Duration STRANGER_GRACE = Duration.ofSeconds(10);

    /** Stop grace period of a container that was started manually although its task is not supposed to run. */
    public static final Duration MANUAL_START_GRACE = Duration.ofSeconds(2);

    /** How long a task's container may stay paused before the agent unpauses it. */
    public static final Duration PAUSE = Duration.ofSeconds(10);

    /** Poll interval for a container that is paused, or has had no health check since it was. */
    public static final Duration PAUSE_POLL = Duration.ofSeconds(1);

    /** How long a node must fail to apply an update before it reports the cause: well before managers call it out of sync. */
    public static final Duration SYNC_ERROR_AFTER = Duration.ofSeconds(3);

    /** Characters of that cause. */
    public static final int SYNC_ERROR_LENGTH = 500;

    /** Pause before the second try to open a session; it doubles with each further one. */
    public static final Duration RECONNECT_FIRST = Duration.ofMillis(100);

    /**
     * The longest pause between two tries to open a session: well below the time after which a silent node is down, so that
     * a manager that comes back finds its nodes in time.
     */
    public static final Duration RECONNECT_LONGEST = Duration.ofSeconds(2);

    /** Commands that a node runs in its containers for clients at one time. */
    public static final int COMMANDS = 64;

    /** How often a client that watches is told what the node's tasks use. */
    public static final Duration USAGE_EVERY = Duration.ofSeconds(2);

    /** How many containers an engine is asked about at one time for that. */
    public static final int USAGE_CALLS = 64;

    /** How often an agent looks whether what it said of its node still holds. */
    public static final Duration DESCRIBE_EVERY = Duration.ofSeconds(20);

    /** How long an agent that stops waits for its goodbye to be sent. */
    public static final Duration GOODBYE_WAIT = Duration.ofSeconds(2);

    /** Statuses of tasks are written to the node's disk at most this often. */
    public static final Duration KEEP_STATUSES_EVERY = Duration.ofMillis(500);

    /** When nothing has changed for this long, the node's picture is written whole in the place of its journal. */
    public static final Duration KEEP_WHOLE_AFTER = Duration.ofSeconds(3);

    /** It is also after so many changes: a daemon that was killed reads each of them before it serves again. */
    public static final int JOURNAL_ENTRIES = 100;

    /** And after changes of so many bytes. */
    public static final long JOURNAL_BYTES = 1 << 20;

    /** Reports that are not accepted for this long are sent again. */
    public static final Duration REPORT_RESEND = Duration.ofSeconds(10);

    /** A manager that does not take an agent's greeting within this time is one that nobody can reach. */
    public static final Duration MANAGER_DIAL = Duration.ofSeconds(3);
}
