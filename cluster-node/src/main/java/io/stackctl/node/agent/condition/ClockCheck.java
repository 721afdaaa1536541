package io.stackctl.node.agent.condition;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.trust.TrustLimits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Supplier;

/** Compares this host's clock with the times that the leader sends in its heartbeats. Thread-safe. */
public final class ClockCheck implements ConditionCheck {
    private final InstantSource clock;
    private final Supplier<Duration> uptime;

    /** For each recent heartbeat, the leader's time minus this host's uptime at its arrival. */
    private final ArrayDeque<Instant> leaderTimesAtBoot = new ArrayDeque<>();

    /** {@code uptime} is a monotonic clock. */
    public ClockCheck(InstantSource clock, Supplier<Duration> uptime) {
        this.clock = clock;
        this.uptime = uptime;
    }

    public synchronized void recordLeaderTime(Instant leaderTime) {
        leaderTimesAtBoot.addLast(leaderTime.minus(uptime.get()));
        if (leaderTimesAtBoot.size() > ConditionLimits.CLOCK_SAMPLES) {
            leaderTimesAtBoot.removeFirst();
        }
    }

    /** Discards the samples, because the next leader has a different clock. */
    public synchronized void sessionEnded() {
        leaderTimesAtBoot.clear();
    }

    @Override
    public synchronized Optional<Advice> problem() throws IOException {
        if (leaderTimesAtBoot.size() < ConditionLimits.CLOCK_SAMPLES) {
            throw new IOException("too few heartbeats from the leader");
        }
        // Use the latest estimate: a delayed heartbeat makes the leader's clock appear behind, never ahead.
        var leaderTime =
                leaderTimesAtBoot.stream().max(Instant::compareTo).orElseThrow().plus(uptime.get());
        var skew = Duration.between(leaderTime, clock.instant());
        if (skew.abs().compareTo(TrustLimits.CLOCK_SKEW_WARNING) <= 0) {
            return Optional.empty();
        }
        var limit = skew.abs().compareTo(TrustLimits.MAX_CLOCK_SKEW) > 0
                ? TrustLimits.MAX_CLOCK_SKEW.toMinutes() + " minutes"
                : TrustLimits.CLOCK_SKEW_WARNING.toSeconds() + " s";
        return Optional.of(Advice.of(
                "its clock is more than " + limit + (skew.isPositive() ? " ahead of" : " behind") + " the leader's",
                "synchronize both hosts with a time service"));
    }
}
