package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.stackctl.cluster.ClusterState;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;

/** The results of backups, with one series for each backed-up object and repository. */
final class BackupMetrics {
    private BackupMetrics() {}

    static void add(ClusterState state, Instant now, MetricsBuilder metrics) {
        var succeeded = new HashMap<Labels, Long>();
        var failing = new HashMap<Labels, Integer>();
        state.backupStatuses().values().forEach(status -> {
            var subject = status.subject();
            var labels = Labels.of(
                    "repository",
                    status.repository(),
                    "kind",
                    subject.kind().text(),
                    "name",
                    subject.name(),
                    "copy",
                    subject.copy(),
                    "stack",
                    status.stack());
            succeeded.put(
                    labels, status.lastSuccess().map(Instant::getEpochSecond).orElse(0L));
            failing.put(labels, status.problem(now).isPresent() ? 1 : 0);
        });
        metrics.gauges(
                        "backup_last_success_timestamp_seconds",
                        "Start time of the last successful backup; 0 if there is none.",
                        succeeded)
                .gauges("backup_failing", "1 if the last backup failed, or the next is overdue.", failing)
                .gauge(
                        "backup_problems",
                        "Number of backups that failed or are overdue.",
                        Collections.frequency(failing.values(), 1));
    }
}
