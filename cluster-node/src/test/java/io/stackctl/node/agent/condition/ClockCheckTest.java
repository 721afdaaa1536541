package io.stackctl.node.agent.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClockCheckTest {
    private static final Instant BOOT = Instant.parse("2026-01-01T00:00:00Z");

    private Duration uptime = Duration.ZERO;
    private Duration ownError = Duration.ZERO;
    private final ClockCheck check = new ClockCheck(() -> BOOT.plus(uptime).plus(ownError), () -> uptime);

    @Test
    void aCorrectionOfThisHostsClockIsSeenWithoutAnotherHeartbeat() throws IOException {
        ownError = Duration.ofHours(-2);
        heartbeats(0, 0, 0);
        assertThat(check.problem().orElseThrow().text()).contains("more than 30 minutes behind the leader's");

        ownError = Duration.ofSeconds(6);
        assertThat(check.problem().orElseThrow().text()).contains("more than 5 s ahead of the leader's");

        ownError = Duration.ofSeconds(4);
        assertThat(check.problem()).isEmpty();
    }

    @Test
    void delayedHeartbeatsAreNoSkew() throws IOException {
        heartbeats(0, -20, -30);
        uptime = uptime.plusMinutes(1);

        assertThat(check.problem()).isEmpty();
    }

    @Test
    void aCorrectionOfTheLeadersClockIsSeen() throws IOException {
        heartbeats(60, 60, 60);
        assertThat(check.problem()).isPresent();

        heartbeats(0, 0, 0);
        assertThat(check.problem()).isEmpty();
    }

    @Test
    void nothingIsKnownWithoutALeader() {
        heartbeats(60, 60, 60);
        check.sessionEnded();

        assertThatIOException().isThrownBy(check::problem);
    }

    /** Each heartbeat's time differs from the true time of its arrival by that many seconds. */
    private void heartbeats(int... errors) {
        for (int error : errors) {
            uptime = uptime.plusSeconds(1);
            check.recordLeaderTime(BOOT.plus(uptime).plusSeconds(error));
        }
    }
}
