package io.stackctl.node.control.event;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.event.ClusterEvent;
import io.stackctl.event.ClusterEvents;
import io.stackctl.node.control.containment.AffectedWorkloads;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.Activity;
import java.util.ArrayList;
import java.util.List;

/** Derives the events of a transaction so that a bug loses only the events of the change that triggers it. */
final class ContainedEvents {
    private final Quarantines quarantines;

    ContainedEvents(Quarantines quarantines) {
        this.quarantines = quarantines;
    }

    List<ClusterEvent> derive(ClusterState before, ClusterState after, Transaction transaction) {
        return Bug.attempt(
                () -> ClusterEvents.of(before, after, transaction),
                _ -> withoutFailingChanges(before, after, transaction));
    }

    private List<ClusterEvent> withoutFailingChanges(ClusterState before, ClusterState after, Transaction transaction) {
        var passing = new ArrayList<Change>();
        for (var change : transaction.changes()) {
            Bug.catching(() -> ClusterEvents.of(before, after, transaction.at(), List.of(change)))
                    .ifPresentOrElse(bug -> report(after, change, bug), () -> passing.add(change));
        }
        return Bug.attempt(() -> ClusterEvents.of(before, after, transaction.at(), passing), bug -> {
            quarantines.record(Activity.EVENTS, "a transaction", bug);
            return List.of();
        });
    }

    private void report(ClusterState state, Change change, Bug bug) {
        AffectedWorkloads.of(state, change)
                .ifPresentOrElse(
                        workload -> quarantines.report(state, workload, Activity.EVENTS, bug),
                        () -> quarantines.record(
                                Activity.EVENTS, change.getClass().getSimpleName(), bug));
    }
}
