package io.stackctl.node;

import io.stackctl.node.metrics.Activity;
import io.stackctl.node.metrics.ManagerMetricsSnapshot;
import java.util.Map;

/** Reads the bug counters of a daemon that runs in the test's process. */
public final class DaemonBugs {
    private DaemonBugs() {}

    /** Empty unless the daemon is an unlocked manager. */
    public static Map<Activity, Long> of(NodeDaemon daemon) {
        return daemon.monitoring()
                .metricsSource()
                .manager()
                .map(ManagerMetricsSnapshot::bugs)
                .orElse(Map.of());
    }
}
