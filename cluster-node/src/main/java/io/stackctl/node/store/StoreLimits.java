package io.stackctl.node.store;

import java.time.Duration;

/** Limits of the Raft log, its snapshots and their disk. */
public final class StoreLimits {
    private StoreLimits() {}

    /** Maximum size of one transaction in the log. A larger transaction is refused. */
    public static final int MAX_TRANSACTION_BYTES = 8 << 20;

    /**
     * How often a manager that waits for a proposal checks that it is still the leader. If it is not, the outcome is
     * unknown.
     */
    public static final Duration PROPOSAL_CHECK_INTERVAL = Duration.ofSeconds(30);

    /** Capacity of Raft's queues. Only one proposal is in flight at a time; the rest is Raft's own traffic. */
    public static final int RAFT_QUEUE_CAPACITY = 512;

    /**
     * How many entries a new manager may lag when it becomes a voter. jraft's default of 1,000 can be the whole log, so
     * the manager would count toward the quorum before it has any data.
     */
    public static final int RAFT_CATCH_UP_MARGIN = 30;

    /** Retry interval for a membership change while another change is in progress or a new manager is catching up. */
    public static final Duration RAFT_RETRY_INTERVAL = Duration.ofMillis(100);

    /** How long a stopping manager waits for another manager to take over leadership. */
    public static final Duration LEADERSHIP_TRANSFER_TIMEOUT = Duration.ofSeconds(2);

    /** A snapshot is taken after this many entries since the last snapshot. */
    public static final int SNAPSHOT_AFTER_ENTRIES = 10_000;

    /** A snapshot is also taken after this many bytes of entries. */
    public static final long SNAPSHOT_AFTER_BYTES = 64L << 20;

    /**
     * Target size of one part of a snapshot. A snapshot is encrypted in parts, each with a batch of the state's
     * objects.
     */
    public static final int SNAPSHOT_PART_BYTES = 256 << 10;

    /** Maximum size of a part when reading: the target size plus the largest change. */
    public static final int MAX_SNAPSHOT_PART_BYTES = 16 << 20;

    /** Maximum messages encrypted with one derived key. */
    public static final long MAX_MESSAGES_PER_KEY = 1L << 24;

    /** A write that fails with fewer free bytes than this is reported as a full disk. */
    public static final long DISK_FULL_BYTES = 2L * MAX_TRANSACTION_BYTES;
}
