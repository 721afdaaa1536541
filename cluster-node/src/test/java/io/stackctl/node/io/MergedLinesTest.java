package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.proto.LogLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MergedLinesTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static LogLine line(long nanos) {
        return LogLine.newBuilder().setNanos(nanos).build();
    }

    private static List<Long> all(MergedLines merged) throws InterruptedException {
        var times = new ArrayList<Long>();
        while (!merged.isExhausted()) {
            merged.next(LIMIT).ifPresent(line -> times.add(line.getNanos()));
        }
        return times;
    }

    @Test
    void linesComeInTheOrderOfTheirTimesWhicheverCameFirst() throws InterruptedException {
        var merged = new MergedLines(10, Optional.empty());
        int one = merged.open();
        int other = merged.open();
        merged.put(one, line(2));
        merged.put(one, line(5));
        merged.put(other, line(1));
        merged.put(other, line(3));
        merged.end(one);
        merged.end(other);
        assertThat(all(merged)).containsExactly(1L, 2L, 3L, 5L);
    }

    @Test
    void withoutATimeoutALineWaitsForASourceThatReportsNothing() throws InterruptedException {
        var merged = new MergedLines(10, Optional.empty());
        int one = merged.open();
        int silent = merged.open();
        merged.put(one, line(2));
        assertThat(merged.next(Duration.ofMillis(20))).isEmpty();
        merged.end(silent);
        assertThat(merged.next(Duration.ZERO)).contains(line(2));
    }

    @Test
    void aClientThatFollowsIsNotHeldUpByASilentSource() throws InterruptedException {
        var merged = new MergedLines(10, Optional.of(Duration.ofMillis(5)));
        int one = merged.open();
        merged.open();
        merged.put(one, line(2));
        assertThat(merged.next(LIMIT)).contains(line(2));
        assertThat(merged.isExhausted()).isFalse();
    }

    @Test
    void aSourceThatIsFarAheadWaitsForTheReader() throws InterruptedException {
        var merged = new MergedLines(2, Optional.empty());
        int fast = merged.open();
        var writer = Thread.ofVirtual().start(() -> {
            try {
                for (long i = 0; i < 100; i++) {
                    merged.put(fast, line(i));
                }
                merged.end(fast);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        assertThat(all(merged)).hasSize(100).isSorted();
        assertThat(writer.join(LIMIT)).isTrue();
    }

    @Test
    void noSourceWaitsWhenNothingReadsAnyMore() throws InterruptedException {
        var merged = new MergedLines(1, Optional.empty());
        int source = merged.open();
        merged.put(source, line(1));
        var writer = Thread.ofVirtual().start(() -> {
            try {
                merged.put(source, line(2));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        merged.close();
        assertThat(writer.join(LIMIT)).isTrue();
        assertThat(merged.isExhausted()).isTrue();
    }
}
