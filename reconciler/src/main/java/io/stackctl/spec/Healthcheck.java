package io.stackctl.spec;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A container's health check. An absent value keeps the image's setting.
 *
 * @param test the test in the engine's format: {@code [NONE]}, {@code [CMD, ...]} or {@code [CMD-SHELL, text]}; empty
 *     to use the image's test
 */
public record Healthcheck(
        List<String> test,
        Optional<Duration> interval,
        Optional<Duration> timeout,
        Optional<Duration> startPeriod,
        Optional<Duration> startInterval,
        Optional<Integer> retries) {
    /** Disables the image's health check. */
    public static final Healthcheck OFF = new Healthcheck(
            List.of("NONE"), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public Healthcheck {
        test = List.copyOf(test);
    }

    /** Whether this disables the image's health check. */
    public boolean disabled() {
        return test.equals(List.of("NONE"));
    }
}
