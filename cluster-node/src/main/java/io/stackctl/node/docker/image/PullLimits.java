package io.stackctl.node.docker.image;

import java.time.Duration;

/**
 * The timeouts of image pulls. Tests use shorter ones.
 *
 * @param checkInterval how often a pull checks the other timeouts
 * @param linger how long a pull continues without a task, because a replacement may need the same image
 * @param stallTimeout how long a download may make no progress
 * @param unpackTimeout how long the engine may be silent while it unpacks layers, or while it downloads the layers of
 *     other pulls
 * @param reportInterval the minimum interval between progress reports; each is a write to the cluster state
 * @param initialBackoff the pause after a registry first reports a rate limit; it doubles up to {@code maxBackoff}
 * @param rateLimitTimeout how long a task waits for a rate limit if it would then be replaced, possibly on a node that
 *     has the image
 * @param limitedRestartsRateLimitTimeout how long a task waits for a rate limit if its restart policy might not replace it; the
 *     length of Docker Hub's rate limit window
 */
public record PullLimits(
        Duration checkInterval,
        Duration linger,
        Duration stallTimeout,
        Duration unpackTimeout,
        Duration reportInterval,
        Duration initialBackoff,
        Duration maxBackoff,
        Duration rateLimitTimeout,
        Duration limitedRestartsRateLimitTimeout) {
    public static final PullLimits DEFAULT = new PullLimits(
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofMinutes(2),
            Duration.ofMinutes(30),
            Duration.ofSeconds(15),
            Duration.ofSeconds(10),
            Duration.ofMinutes(5),
            Duration.ofMinutes(1),
            Duration.ofHours(6));
}
