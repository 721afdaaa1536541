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
    /** Estimates the skew from one round trip. {@code asked} and {@code answered} are local times. */
    public static ClockSkew between(Instant asked, Instant there, Instant answered) {
        var trip = Duration.between(asked, answered);
        return new ClockSkew(
                asked.plus(trip.dividedBy(2)), there, trip.dividedBy(2).abs());
    }

    private boolean exceeds(Duration limit) {
        return Duration.between(here, there).abs().minus(blur).compareTo(limit) > 0;
    }

    /** Returns a warning with both readings if the skew is significant. */
    public Optional<String> warning() {
        return exceeds(TrustLimits.CLOCK_SKEW_TOLD) ? Optional.of(sentence()) : Optional.empty();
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
