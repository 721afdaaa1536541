package io.stackctl.node.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class MirrorQueueTest {
    @Test
    @Timeout(30)
    void aBackupWaitsOnlyForEarlierOnesAndNotForever() throws Exception {
        var queue = new MirrorQueue();
        var first = queue.enter();
        var second = queue.enter();
        first.awaitEarlier(Duration.ofHours(1));
        second.awaitEarlier(Duration.ofMillis(1));
        assertThat(second.isFirst()).isFalse();

        Thread.ofVirtual().start(first::close);
        second.awaitEarlier(Duration.ofHours(1));
        assertThat(second.isFirst()).isTrue();
    }
}
