package io.stackctl.node.trust;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The clock readings of two hosts at the same moment.
 *
 * @param uncertainty the measurement uncertainty
 */
public record ClockSkew(Instant local, Instant remote, Duration uncertainty) {
    /** Estimates the skew from one round trip. {@code requestedAt} and {@code respondedAt} are local times. */
    public static ClockSkew between(Instant requestedAt, Instant remote, Instant respondedAt) {
        var roundTrip = Duration.between(requestedAt, respondedAt);
        return new ClockSkew(
                requestedAt.plus(roundTrip.dividedBy(2)),
                remote,
                roundTrip.dividedBy(2).abs());
    }

    private boolean exceeds(Duration limit) {
        return Duration.between(local, remote).abs().minus(uncertainty).compareTo(limit) > 0;
    }

    /** Returns a warning with both readings if the skew is significant. */
    public Optional<String> warning() {
        return exceeds(TrustLimits.CLOCK_SKEW_WARNING) ? Optional.of(message()) : Optional.empty();
    }

    /** Returns whether the skew could make certificates invalid on one of the hosts. */
    public boolean breaksTrust() {
        return exceeds(TrustLimits.MAX_CLOCK_SKEW);
    }

    public String message() {
        return "this host's clock reads " + local.truncatedTo(ChronoUnit.SECONDS) + ", but the manager's reads "
                + remote.truncatedTo(ChronoUnit.SECONDS);
    }
}
