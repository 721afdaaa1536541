package io.stackctl.node.image.agent;

import java.time.Duration;

/** Limits of loading and removing stored images on a node. */
final class LoadLimits {
    private LoadLimits() {}

    /**
     * How long to wait for a manager's response. Longer than the time that a read request may spend in the manager's
     * queue.
     */
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(40);

    /** How long a download is retried without progress while no manager responds. */
    static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    /** How long a download is retried while the manager responds but is busy. */
    static final Duration BUSY_TIMEOUT = Duration.ofMinutes(30);

    static final Duration RETRY_DELAY = Duration.ofMillis(500);
    static final Duration CLEANUP_INTERVAL = Duration.ofSeconds(10);

    /** The number of loaded images that are searched for layers that a new image shares. */
    static final int MAX_COMPARED_IMAGES = 32;
}
