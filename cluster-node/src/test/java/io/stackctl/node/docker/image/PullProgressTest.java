package io.stackctl.node.docker.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.PullEvent;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PullProgressTest {
    private static final PullLimits LIMITS = PullLimits.DEFAULT;

    private long now;
    private final PullProgress progress = new PullProgress(() -> now);

    private void pass(Duration time) {
        now += time.toNanos();
    }

    @Test
    void aSlowDownloadContinuesAndOneThatRepeatsItsPositionHasStalled() {
        for (int megabytes = 1; megabytes <= 40; megabytes++) {
            pass(LIMITS.stallTimeout().minusSeconds(1));
            assertThat(progress.stalled(LIMITS, 0)).isFalse();
            progress.add(new PullEvent("a", "Downloading", megabytes * 1_000_000L, 90_000_000));
        }

        pass(LIMITS.stallTimeout());
        progress.add(new PullEvent("a", "Downloading", 40_000_000, 90_000_000));

        assertThat(progress.stalled(LIMITS, now)).isTrue();
        assertThat(progress.describe(LIMITS.reportInterval())).isEqualTo("0 of 1 layers, 40 MB, no progress for 120 s");
    }

    @Test
    void layersThatTheEngineHasQueuedWaitWhileAnotherPullProgresses() {
        progress.add(new PullEvent("a", "Waiting", 0, 0));
        pass(LIMITS.stallTimeout());

        assertThat(progress.stalled(LIMITS, now)).isFalse();
        assertThat(progress.stalled(LIMITS, 0)).isTrue();
        pass(LIMITS.unpackTimeout());
        assertThat(progress.stalled(LIMITS, now)).isTrue();
    }

    @Test
    void unpackingMayBeSilentForLonger() {
        progress.add(new PullEvent("1", "Pulling from app", 0, 0));
        progress.add(new PullEvent("a", "Download complete", 0, 0));
        pass(LIMITS.stallTimeout());

        assertThat(progress.stalled(LIMITS, 0)).isFalse();
        assertThat(progress.describe(LIMITS.reportInterval())).isEqualTo("unpacking");
        pass(LIMITS.unpackTimeout());
        assertThat(progress.stalled(LIMITS, 0)).isTrue();
    }
}
