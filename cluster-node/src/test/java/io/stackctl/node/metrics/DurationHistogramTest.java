package io.stackctl.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DurationHistogramTest {
    @Test
    void eachDurationCountsOnceUnderItsUpperBound() {
        var durations = new DurationHistogram();
        durations.add(0);
        durations.add(1_000_000);
        durations.add(1_000_001);
        durations.add(60_000_000_000L);

        var counted = durations.snapshot();
        assertThat(counted.counts()).hasSameSizeAs(counted.bounds());
        assertThat(counted.counts().getFirst()).isEqualTo(2);
        assertThat(counted.counts().get(1)).isEqualTo(1);
        assertThat(counted.counts().getLast()).isEqualTo(1);
        assertThat(counted.seconds()).isBetween(60.002, 60.003);
    }
}
