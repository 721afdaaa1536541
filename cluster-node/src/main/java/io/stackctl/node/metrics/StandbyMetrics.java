package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.stackctl.standby.StandbyStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;

/** The standbys of volumes. */
final class StandbyMetrics {
    private StandbyMetrics() {}

    static void add(Collection<StandbyStatus> standbys, Instant now, MetricsBuilder metrics) {
        var states = new HashMap<Labels, Integer>();
        var ages = new HashMap<Labels, Long>();
        var failovers = new HashMap<Labels, Long>();
        int notReady = 0;
        for (var standby : standbys) {
            var labels = Labels.of("volume", standby.volume());
            states.put(labels.add("state", standby.state().name().toLowerCase(Locale.ROOT)), 1);
            // An unused copy is not updated, so its age would set off alerts.
            if (standby.state() == StandbyStatus.State.UNUSED) {
                continue;
            }
            standby.dataAt()
                    .ifPresent(at -> ages.put(
                            labels, Math.max(0, Duration.between(at, now).toSeconds())));
            standby.lastFailover()
                    .ifPresent(last -> failovers.put(labels, last.at().getEpochSecond()));
            if (standby.state() != StandbyStatus.State.READY) {
                notReady++;
            }
        }
        metrics.gauges("volume_standby", "1 for each volume with a standby, by its state.", states)
                .gauges("volume_standby_age_seconds", "Age of the data in the newest complete standby copy.", ages)
                .gauges("volume_failover_timestamp_seconds", "Time of the last promotion of a standby.", failovers)
                .gauge(
                        "volume_standbys_not_ready",
                        "Number of volumes that need a standby and have no ready one.",
                        notReady);
    }
}
