package io.stackctl.cli.wait;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WaitTimeoutTest {
    private final WaitOptions options = new WaitOptions();

    @Test
    void theDefaultCountsOnlyTheTimeInWhichTasksMayStart() {
        WaitTimeout timeout = options.rolloutTimeout();

        timeout.advanceTo(Duration.ofMinutes(5), false);
        timeout.advanceTo(Duration.ofMinutes(65), true);
        assertThat(timeout.remaining()).contains(Duration.ofMinutes(15));

        timeout.advanceTo(Duration.ofMinutes(80), false);
        assertThat(timeout.hasExpired()).isTrue();
    }

    @Test
    void theDefaultExpiresEvenIfAStartIsDeferredForever() {
        WaitTimeout timeout = options.rolloutTimeout();

        timeout.advanceTo(Duration.ofHours(25), true);

        assertThat(timeout.hasExpired()).isTrue();
    }

    @Test
    void anExplicitTimeoutCountsAllTime() {
        options.timeout = Duration.ofMinutes(20);
        WaitTimeout timeout = options.rolloutTimeout();

        timeout.advanceTo(Duration.ofMinutes(20), true);

        assertThat(timeout.hasExpired()).isTrue();
    }
}
