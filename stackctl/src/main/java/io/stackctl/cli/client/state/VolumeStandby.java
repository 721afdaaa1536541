package io.stackctl.cli.client.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A volume's standby.
 *
 * @param state pending, ready, stale, outdated, unavailable, promoting or unused; a newer manager may add more
 * @param error why no copy can be made, or why the last step failed; empty if neither applies
 * @param group the volumes that fail over together
 */
public record VolumeStandby(
        String state,
        boolean automatic,
        Optional<Copy> copy,
        String error,
        List<String> group,
        Optional<Failover> lastFailover) {
    /** The newest complete copy, which has every write before {@code dataAt}. Its age is by the leader's clock. */
    public record Copy(String nodeId, String hostname, Instant dataAt, Duration age) {}

    /** A completed promotion, with host names. */
    public record Failover(String from, String to, Instant dataAt, Instant at) {}

    public boolean isReady() {
        return state.equals("ready");
    }

    public boolean isOutdated() {
        return state.equals("outdated");
    }

    private boolean hasUsableCopy() {
        return isReady() || state.equals("stale");
    }

    /** Whether a drain will move the volume: there is a usable copy, or nothing prevents one. */
    public boolean canSwitch() {
        return hasUsableCopy() || (error.isEmpty() && !state.equals("unused"));
    }
}
