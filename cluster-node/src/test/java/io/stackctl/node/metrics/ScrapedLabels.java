package io.stackctl.node.metrics;

import java.util.List;

/** Reads a manager's metrics without a server. */
public final class ScrapedLabels {
    private ScrapedLabels() {}

    /** The value of the label in each series of the metric. */
    public static List<String> of(ManagerMetricsSnapshot manager, String name, String label) {
        var page = new MetricsBuilder();
        ManagerMetrics.add(manager, page);
        return page.snapshots().stream()
                .filter(metric -> metric.getMetadata().getName().equals(name))
                .flatMap(metric -> metric.getDataPoints().stream())
                .map(point -> String.valueOf(point.getLabels().get(label)))
                .toList();
    }
}
