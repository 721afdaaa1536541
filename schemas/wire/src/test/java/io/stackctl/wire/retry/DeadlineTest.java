package io.stackctl.wire.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DeadlineTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Object monitor = new Object();

    @Test
    void aTimeoutThatIsNotPositiveHasExpired() {
        assertThat(List.of(
                        Deadline.expired(),
                        Deadline.after(Duration.ZERO),
                        Deadline.after(Duration.ofSeconds(Long.MIN_VALUE))))
                .allSatisfy(deadline -> {
                    assertThat(deadline.hasExpired()).isTrue();
                    assertThat(deadline.remainingIfLimited()).contains(Duration.ZERO);
                    assertThat(deadline.atMost(MINUTE)).isZero();
                });
    }

    @Test
    void aHugeOrAbsentTimeoutDoesNotOverflow() {
        assertThat(List.of(Deadline.after(Optional.empty()), Deadline.after(Duration.ofSeconds(Long.MAX_VALUE))))
                .allSatisfy(deadline -> {
                    assertThat(deadline.hasExpired()).isFalse();
                    assertThat(deadline.remaining()).isGreaterThan(Duration.ofDays(100_000));
                    assertThat(deadline.atMost(MINUTE)).isEqualTo(MINUTE);
                    assertThat(deadline.remainingIfLimited()).isEmpty();
                });
    }

    @Test
    void aWaitEndsAtTheLimit() throws InterruptedException {
        var timeout = Duration.ofMillis(20);
        var deadline = Deadline.after(Optional.of(timeout));
        synchronized (monitor) {
            assertThat(deadline.await(monitor, () -> false)).isFalse();
            assertThat(deadline.await(monitor, () -> true)).isTrue();
        }
        assertThat(deadline.elapsed()).isGreaterThanOrEqualTo(timeout);
    }

    @Test
    void aWaitEndsOnceTheConditionHolds() throws InterruptedException {
        var done = new AtomicBoolean();
        var deadline = Deadline.after(MINUTE);
        synchronized (monitor) {
            Thread.startVirtualThread(() -> {
                synchronized (monitor) {
                    done.set(true);
                    monitor.notifyAll();
                }
            });
            assertThat(deadline.await(monitor, done::get)).isTrue();
        }
        assertThat(deadline.hasExpired()).isFalse();
    }
}
