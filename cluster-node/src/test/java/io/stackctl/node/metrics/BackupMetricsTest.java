package io.stackctl.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BackupMetricsTest {
    @Test
    void anOverdueBackupIsFailingAndKeepsItsLastSuccess() {
        var due = Instant.ofEpochSecond(2000);
        var state = ClusterState.EMPTY.with(new Change.PutBackupStatus(new BackupStatus(
                "offsite",
                new BackupStatus.Subject(BackupStatus.Kind.VOLUME, "data", "db.1"),
                "shop",
                "@daily",
                Optional.of(due),
                Optional.of(Instant.ofEpochSecond(1000)),
                Optional.empty())));

        assertThat(values(state, due))
                .containsEntry("stackctl_backup_failing", 0.0)
                .containsEntry("stackctl_backup_problems", 0.0);
        assertThat(values(state, due.plus(Duration.ofHours(2))))
                .isEqualTo(Map.of(
                        "stackctl_backup_failing",
                        1.0,
                        "stackctl_backup_problems",
                        1.0,
                        "stackctl_backup_last_success_timestamp_seconds",
                        1000.0));
    }

    private static Map<String, Double> values(ClusterState state, Instant now) {
        var page = new MetricsBuilder();
        BackupMetrics.add(state, now, page);
        return page.snapshots().stream()
                .collect(Collectors.toMap(
                        metric -> metric.getMetadata().getName(),
                        metric -> ((GaugeSnapshot) metric)
                                .getDataPoints()
                                .getFirst()
                                .getValue()));
    }
}
