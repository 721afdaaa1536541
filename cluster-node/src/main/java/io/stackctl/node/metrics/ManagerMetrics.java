package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.stackctl.problem.Problem;
import java.util.HashMap;
import java.util.List;

/** A manager's metrics. The leader also reports the cluster-wide metrics. */
final class ManagerMetrics {
    private ManagerMetrics() {}

    static void add(ManagerMetricsSnapshot manager, MetricsBuilder metrics) {
        metrics.flag("manager_leading", "Whether this manager is the leader.", manager.isLeader())
                .flag("manager_has_leader", "Whether this manager knows of a leader.", manager.hasLeader())
                .gauge("manager_voters", "Number of voting managers.", manager.voters())
                .gauge("state_revision", "Revision of the cluster state on this manager.", (double)
                        manager.state().revision().value())
                .gauge("control_queue", "Number of messages queued for the control loop.", manager.queued())
                .durations(
                        "control_turn_seconds",
                        "Duration of one iteration of the control loop.",
                        manager.iterationTimes())
                .durations(
                        "log_write_seconds",
                        "Time until a quorum of managers has written a change to disk.",
                        manager.writeTimes());
        addQuarantinesAndErrors(manager, metrics);
        // Only the leader reports cluster-wide metrics, so that summing over all managers gives the right result.
        if (manager.isLeader()) {
            var events = new HashMap<Labels, Long>();
            manager.events()
                    .forEach((key, count) -> events.put(Labels.of("type", key.type(), "action", key.action()), count));
            metrics.counters("events", "Number of cluster events, as shown by `stackctl events`.", events);
            ClusterMetrics.add(manager.state(), metrics);
            addProblems(manager.problems().get().active(), metrics);
        }
    }

    private static void addProblems(List<Problem> problems, MetricsBuilder metrics) {
        var series = new HashMap<Labels, Long>();
        for (Problem problem : problems) {
            series.put(
                    Labels.of("kind", problem.kind().label(), "key", problem.key())
                            .add("severity", problem.severity().label())
                            .add("subject", problem.subject())
                            .add("stack", problem.stack()),
                    1L);
        }
        metrics.gauges("problem", "1 for each problem of the cluster.", series)
                .gauge("problems", "Number of problems of the cluster.", problems.size());
    }

    private static void addQuarantinesAndErrors(ManagerMetricsSnapshot manager, MetricsBuilder metrics) {
        var quarantined = new HashMap<Labels, Long>();
        manager.quarantines()
                .forEach(quarantine -> quarantined.put(
                        Labels.of("kind", quarantine.workload().kind(), "name", quarantine.name()), 1L));
        var bugs = new HashMap<Labels, Long>();
        manager.bugs().forEach((activity, count) -> bugs.put(Labels.of("activity", activity.label()), count));
        metrics.gauges("quarantined", "1 for each stack or standalone service that is quarantined.", quarantined)
                .gauge(
                        "quarantines",
                        "Number of quarantined stacks and standalone services.",
                        manager.quarantines().size())
                .counters("internal_errors", "Number of bugs in stackctl that this manager has contained.", bugs)
                .flag("manager_safe_mode", "Whether this manager runs in safe mode.", manager.safeMode());
    }
}
