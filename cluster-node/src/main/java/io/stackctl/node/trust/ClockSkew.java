package io.stackctl.node.trust;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The clock readings of two hosts at the same moment.
 *
 * @param blur the measurement uncertainty
 */
public record ClockSkew(Instant here, Instant there, Duration blur) {
    /** Estimates the skew from one round trip. {@code requestedAt} and {@code respondedAt} are local times. */
    public static ClockSkew between(Instant requestedAt, Instant there, Instant respondedAt) {
        var trip = Duration.between(requestedAt, respondedAt);
        return new ClockSkew(
                requestedAt.plus(trip.dividedBy(2)), there, trip.dividedBy(2).abs());
    }

    private boolean exceeds(Duration limit) {
        return Duration.between(here, there).abs().minus(blur).compareTo(limit) > 0;
    }

    /** Returns a warning with both readings if the skew is significant. */
    public Optional<String> warning() {
        return exceeds(TrustLimits.CLOCK_SKEW_WARNING) ? Optional.of(sentence()) : Optional.empty();
    }

    /** Returns whether the skew could make certificates invalid on one of the hosts. */
    public boolean breaksTrust() {
        return exceeds(TrustLimits.CLOCK_SKEW_REFUSED);
    }

    public String sentence() {
        return "this host's clock reads " + here.truncatedTo(ChronoUnit.SECONDS) + ", but the manager's reads "
                + there.truncatedTo(ChronoUnit.SECONDS);
    }
}
