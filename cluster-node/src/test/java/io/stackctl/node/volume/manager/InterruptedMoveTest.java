package io.stackctl.node.volume.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.proto.MoveVolumeRequest;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class InterruptedMoveTest {
    @Test
    void looksForFailoversSinceTheFirstAttempt() {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        Duration outage = Duration.ofMinutes(20);
        var request = MoveVolumeRequest.newBuilder()
                .setElapsedMillis(outage.toMillis())
                .build();

        assertThat(InterruptedMove.earliestStart(request, start.plus(outage)))
                .isBetween(start.minus(Duration.ofMinutes(2)), start);
    }
}
