package io.stackctl.node.image.engine;

import java.time.Duration;

/**
 * The timeouts of image pulls. Tests use shorter ones.
 *
 * @param check how often a pull checks the other timeouts
 * @param linger how long a pull continues without a task, because a replacement may need the same image
 * @param stall how long a download may make no progress
 * @param unpack how long the engine may be silent while it unpacks layers, or downloads those of other pulls
 * @param report the minimum interval between progress reports; each is a write to the cluster state
 * @param backoffFirst the pause after a registry first reports a rate limit; it doubles up to {@code backoffLongest}
 * @param timeout how long a rate limit holds a task that would be replaced, possibly on a node that has the image
 * @param lastTimeout how long it holds a task whose restart policy might not replace it; Docker Hub's window
 */
public record PullLimits(
        Duration check,
        Duration linger,
        Duration stall,
        Duration unpack,
        Duration report,
        Duration backoffFirst,
        Duration backoffLongest,
        Duration timeout,
        Duration lastTimeout) {
    public static final PullLimits USUAL = new PullLimits(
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
