package io.stackctl.node.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RepeatedCheckTest {
    @Test
    void aCheckThatThrowsRunsAgain() throws InterruptedException {
        var runs = new CountDownLatch(3);
        try (var executor = Executors.newSingleThreadScheduledExecutor()) {
            RepeatedCheck.schedule(executor, Duration.ofMillis(1), "check the tunnels", () -> {
                runs.countDown();
                throw new IllegalStateException();
            });

            assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }
}
