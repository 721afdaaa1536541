package io.stackctl.node.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.HashMap;

/** What a manager tells of its part in the cluster, and the leader of the cluster itself. */
final class ManagerPage {
    private ManagerPage() {}

    static void add(ManagerMeasures manager, Page page) {
        page.flag("manager_leading", "Whether this manager leads.", manager.leading())
                .flag("manager_has_leader", "Whether this manager knows one that leads.", manager.led())
                .gauge("manager_voters", "Managers that vote.", manager.voters())
                .gauge("state_revision", "The revision of the cluster that this manager has.", (double)
                        manager.state().revision().value())
                .gauge("control_queue", "Messages that the control loop has not taken yet.", manager.waiting())
                .durations("control_turn_seconds", "Time for one turn of the control loop.", manager.turns())
                .durations(
                        "log_write_seconds",
                        "Time until a majority of the managers has a change on disk.",
                        manager.writes());
        addContainment(manager, page);
        // Each manager knows the same cluster: told by one, it can be summed up over all of them.
        if (manager.leading()) {
            var events = new HashMap<Labels, Long>();
            manager.events()
                    .forEach((what, count) ->
                            events.put(Labels.of("type", what.type(), "action", what.action()), count));
            page.counters("events", "What happened in the cluster, as `stackctl events` tells it.", events);
            ClusterPage.add(manager.state(), page);
        }
    }

    private static void addContainment(ManagerMeasures manager, Page page) {
        var quarantined = new HashMap<Labels, Long>();
        manager.quarantines()
                .forEach(quarantine -> quarantined.put(
                        Labels.of("kind", quarantine.workload().kind(), "name", quarantine.name()), 1L));
        var bugs = new HashMap<Labels, Long>();
        manager.bugs().forEach((activity, count) -> bugs.put(Labels.of("activity", activity.label()), count));
        page.gauges("quarantined", "1 for each stack or standalone service that is quarantined.", quarantined)
                .gauge(
                        "quarantines",
                        "Stacks and standalone services that are quarantined.",
                        manager.quarantines().size())
                .counters("internal_errors", "Bugs in stackctl that this manager has contained.", bugs)
                .flag("manager_safe_mode", "Whether this manager runs in safe mode.", manager.safeMode());
    }
}
