package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SessionPauseTest {
    private static final Duration HALF_A_HEARTBEAT = Duration.ofMillis(500);

    @Test
    void anIdleHostKeepsTheUsualPause() {
        assertThat(length(100, 0)).isEqualTo(100);
    }

    @Test
    void aSessionThatWokeUpLatePausesLonger() {
        assertThat(length(100, 20)).isEqualTo(260);
    }

    @Test
    void thePauseLeavesTimeForHeartbeats() {
        assertThat(length(200, 3_000)).isEqualTo(HALF_A_HEARTBEAT.toMillis());
    }

    @Test
    void thePauseOfASmallClusterStaysShortOnABusyHost() {
        assertThat(length(2, 3_000)).isEqualTo(10);
    }

    private static long length(long usualMillis, long lateMillis) {
        return SessionPause.length(Duration.ofMillis(usualMillis), Duration.ofMillis(lateMillis), HALF_A_HEARTBEAT)
                .toMillis();
    }
}
