package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the metrics of one scrape, each with its help text. Labeled values are passed as a map. */
final class MetricsBuilder {
    private static final String PREFIX = "stackctl_";

    private final List<MetricSnapshot> metrics = new ArrayList<>();

    MetricsBuilder gauge(String name, String help, double value) {
        return gauges(name, help, Map.of(Labels.EMPTY, value));
    }

    MetricsBuilder flag(String name, String help, boolean value) {
        return gauge(name, help, value ? 1 : 0);
    }

    MetricsBuilder gauges(String name, String help, Map<Labels, ? extends Number> values) {
        var gauge = GaugeSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, value) -> gauge.dataPoint(GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(value.doubleValue())
                .build()));
        metrics.add(gauge.build());
        return this;
    }

    /**
     * Adds a counter.
     *
     * @param name the name without the {@code _total} suffix, which is appended automatically
     */
    MetricsBuilder counters(String name, String help, Map<Labels, Long> values) {
        var counter = CounterSnapshot.builder().name(PREFIX + name).help(help);
        values.forEach((labels, value) -> counter.dataPoint(
                CounterDataPointSnapshot.builder().labels(labels).value(value).build()));
        metrics.add(counter.build());
        return this;
    }

    MetricsBuilder durations(String name, String help, DurationHistogram.Snapshot histogram) {
        metrics.add(HistogramSnapshot.builder()
                .name(PREFIX + name)
                .help(help)
                .dataPoint(HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(histogram.bounds(), histogram.counts()))
                        .sum(histogram.seconds())
                        .build())
                .build());
        return this;
    }

    MetricSnapshots snapshots() {
        return new MetricSnapshots(metrics);
    }
}
