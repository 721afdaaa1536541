package io.stackctl.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.stackctl.cluster.NodeId;
import io.stackctl.standby.StandbyStatus;
import io.stackctl.standby.StandbyStatus.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StandbyMetricsTest {
    private static final Instant NOW = Instant.ofEpochSecond(1000);

    @Test
    void onlyACopyThatIsInUseHasAnAge() {
        var failover = new StandbyStatus.Failover(new NodeId("a"), new NodeId("b"), Instant.EPOCH, NOW);
        var standbys = List.of(
                status("a", State.READY, Optional.of(NOW.minusSeconds(12)), Optional.empty()),
                status("b", State.PENDING, Optional.empty(), Optional.of(failover)),
                status("c", State.UNUSED, Optional.of(Instant.EPOCH), Optional.empty()));
        var page = new MetricsBuilder();

        StandbyMetrics.add(standbys, NOW, page);

        var series = new ArrayList<String>();
        for (var metric : page.snapshots()) {
            for (var point : ((GaugeSnapshot) metric).getDataPoints()) {
                series.add(metric.getMetadata().getName() + point.getLabels() + " " + point.getValue());
            }
        }
        assertThat(series)
                .containsExactlyInAnyOrder(
                        "stackctl_volume_standby{state=\"ready\",volume=\"a\"} 1.0",
                        "stackctl_volume_standby{state=\"pending\",volume=\"b\"} 1.0",
                        "stackctl_volume_standby{state=\"unused\",volume=\"c\"} 1.0",
                        "stackctl_volume_standby_age_seconds{volume=\"a\"} 12.0",
                        "stackctl_volume_failover_timestamp_seconds{volume=\"b\"} 1000.0",
                        "stackctl_volume_standbys_not_ready{} 1.0");
    }

    private static StandbyStatus status(
            String volume, State state, Optional<Instant> dataAt, Optional<StandbyStatus.Failover> failover) {
        return new StandbyStatus(
                volume, List.of(volume), state, true, dataAt.map(_ -> new NodeId("b")), dataAt, "", failover);
    }
}
