package io.stackctl.cli.flags;

import io.stackctl.spec.Healthcheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A mutable health check that flags edit. */
final class HealthDraft {
    List<String> test = List.of();
    Optional<Duration> interval = Optional.empty();
    Optional<Duration> timeout = Optional.empty();
    Optional<Duration> startPeriod = Optional.empty();
    Optional<Duration> startInterval = Optional.empty();
    Optional<Integer> retries = Optional.empty();
    private boolean disabled;

    HealthDraft(Optional<Healthcheck> check) {
        check.ifPresent(existing -> {
            test = existing.test();
            interval = existing.interval();
            timeout = existing.timeout();
            startPeriod = existing.startPeriod();
            startInterval = existing.startInterval();
            retries = existing.retries();
        });
    }

    void disable() {
        test = List.of("NONE");
        disabled = true;
    }

    /** Re-enables a health check that an earlier command disabled. One command cannot both disable and configure it. */
    HealthDraft enable() throws FlagException {
        if (disabled) {
            throw new FlagException("--no-healthcheck conflicts with --health-* options");
        }
        if (test.equals(List.of("NONE"))) {
            test = List.of();
        }
        return this;
    }

    Optional<Healthcheck> healthcheck() {
        if (disabled) {
            return new HealthDraft(Optional.empty()).withTest(test);
        }
        boolean empty = test.isEmpty()
                && interval.isEmpty()
                && timeout.isEmpty()
                && startPeriod.isEmpty()
                && startInterval.isEmpty()
                && retries.isEmpty();
        return empty ? Optional.empty() : withTest(test);
    }

    private Optional<Healthcheck> withTest(List<String> command) {
        return Optional.of(new Healthcheck(command, interval, timeout, startPeriod, startInterval, retries));
    }
}
