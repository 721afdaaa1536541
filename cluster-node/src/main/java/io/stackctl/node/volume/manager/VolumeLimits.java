package io.stackctl.node.volume.manager;

import java.time.Duration;

/** Limits for the volume commands that a manager serves. */
final class VolumeLimits {
    /** The maximum number of concurrent exports, imports and moves. Each holds a few megabytes of buffers. */
    static final int MAX_STREAMS = 8;

    /** The maximum number of concurrent node queries, across all listings. */
    static final int MAX_QUERIES = 64;

    /** The maximum number of volumes that one node may report. */
    static final int MAX_VOLUMES_PER_NODE = 10_000;

    /** The maximum number of buffered messages from a node or an importing client. */
    static final int MAX_BUFFERED_MESSAGES = 4;

    /** How long a node may take to connect, and then to open a command's stream to the leader. */
    static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);

    /** How long a listing waits for the nodes. */
    static final Duration LIST_TIMEOUT = Duration.ofSeconds(20);

    /** How long a deploy waits for the nodes to report the volumes that have no location yet. */
    static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(5);

    /** How long a search is repeated for a silent node. By default, even a node whose daemon was stopped is marked down within this time. */
    static final Duration DISCOVERY_WAIT = Duration.ofSeconds(70);

    static final Duration DISCOVERY_PAUSE = Duration.ofMillis(500);

    /** How long a client may neither send nor accept data. */
    static final Duration CLIENT_STALL_TIMEOUT = Duration.ofMinutes(5);

    /** How long a connected node may be silent. Syncing or checking a large volume takes long. */
    static final Duration NODE_STALL_TIMEOUT = Duration.ofMinutes(30);

    /** How long a move waits for a pull while it has reserved its volumes, which keeps their standby from being updated. */
    static final Duration RESERVED_PULL_TIMEOUT = Duration.ofSeconds(10);

    /** How soon a standby's node tries again to get a missing image. */
    static final Duration IMAGE_RETRY_INTERVAL = Duration.ofSeconds(15);

    /** How long tasks may take to stop. */
    static final Duration STOP_TIMEOUT = Duration.ofMinutes(15);

    /** How long a transfer waits for the services to run again. */
    static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** How often a blocked operation checks its condition and whether it was aborted. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How often progress is reported. */
    static final Duration PROGRESS_INTERVAL = Duration.ofMillis(250);

    /** How many standby updates may run at once. Full copies, switchovers and promotions each have the same limits, apart from these. */
    static final int MAX_STANDBY_JOBS = 16;

    static final int MAX_STANDBY_JOBS_PER_NODE = 4;

    /** How often the leader looks for standby work, unless the cluster is large. */
    static final Duration STANDBY_POLL_INTERVAL = Duration.ofMillis(250);

    /** How many times a move copies before it stops the tasks. */
    static final int MAX_PRELIMINARY_PASSES = 6;

    /** After a pass that took less than this, a move stops the tasks. */
    static final Duration SHORT_PASS = Duration.ofSeconds(2);

    /** After the source of a sync has failed, how long its target may take to report that it was the cause. */
    static final Duration CAUSE_TIMEOUT = Duration.ofMillis(500);

    /** How often a node is checked for unneeded synced copies although nothing has changed. */
    static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);

    /** The same for a node with standbys, which is also asked whether it still has them. */
    static final Duration STANDBY_CHECK_INTERVAL = Duration.ofMinutes(1);

    static final Duration CLEANUP_RETRY_INTERVAL = Duration.ofSeconds(15);

    private VolumeLimits() {}
}
