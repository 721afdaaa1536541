package io.stackctl.node.metrics;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** A thread-safe histogram of durations since the process started. */
public final class DurationHistogram {
    /**
     * Bucket upper bounds in seconds. The range is wide because the write latencies of healthy and unhealthy disks
     * differ by a factor of ten.
     */
    private static final List<Double> BOUNDS = List.of(
            0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, Double.POSITIVE_INFINITY);

    private final LongAdder[] counts =
            Stream.generate(LongAdder::new).limit(BOUNDS.size()).toArray(LongAdder[]::new);
    private final LongAdder nanoseconds = new LongAdder();

    /**
     * A snapshot of the histogram.
     *
     * @param bounds the upper bounds in seconds; the last is infinite
     * @param counts for each bucket, the number of durations above the previous bound and up to this bound
     */
    public record Snapshot(List<Double> bounds, List<Long> counts, double seconds) {}

    /** Records the time elapsed since {@code startedAt}, a {@link System#nanoTime} value. */
    public void recordSince(long startedAt) {
        add(System.nanoTime() - startedAt);
    }

    void add(long nanos) {
        int bucket = 0;
        while (nanos > BOUNDS.get(bucket) * 1e9) {
            bucket++;
        }
        counts[bucket].increment();
        nanoseconds.add(nanos);
    }

    public Snapshot snapshot() {
        return new Snapshot(BOUNDS, Arrays.stream(counts).map(LongAdder::sum).toList(), nanoseconds.sum() / 1e9);
    }
}
