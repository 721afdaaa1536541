package io.stackctl.node.image.agent;

import java.time.Duration;

/** Limits of loading and removing stored images on a node. */
final class LoadLimits {
    private LoadLimits() {}

    /** Longer than a manager lets a reader wait for its turn. */
    static final Duration SILENCE = Duration.ofSeconds(40);

    /** How long a download is retried without progress while no manager responds. */
    static final Duration STALL = Duration.ofMinutes(2);

    /** How long it is retried while the manager responds but is busy. */
    static final Duration BUSY = Duration.ofMinutes(30);

    static final Duration RETRY = Duration.ofMillis(500);
    static final Duration COLLECT = Duration.ofSeconds(10);

    /** The number of loaded images that are searched for layers that a new image shares. */
    static final int COMPARED = 32;
}
