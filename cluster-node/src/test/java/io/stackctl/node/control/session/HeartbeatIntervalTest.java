package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeartbeatIntervalTest {
    @Test
    void aShorterHeartbeatCountsOnlyWhenTheNodeCanHaveHeardOfIt() {
        var pace = new HeartbeatInterval(Duration.ofHours(1));
        pace.tell(Duration.ofMinutes(1));
        assertThat(pace.patience()).isEqualTo(Duration.ofHours(3));

        var quick = new HeartbeatInterval(Duration.ofNanos(1));
        quick.tell(Duration.ZERO);
        assertThat(quick.patience()).isEqualTo(Duration.ZERO);
    }

    @Test
    void aLongerHeartbeatCountsAtOnce() {
        var pace = new HeartbeatInterval(Duration.ofMinutes(1));
        pace.tell(Duration.ofHours(1));
        assertThat(pace.patience()).isEqualTo(Duration.ofHours(3));
    }
}
