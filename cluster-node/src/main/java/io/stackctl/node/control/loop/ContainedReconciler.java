package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.ContainmentLimits;
import io.stackctl.node.control.containment.FailingWorkloads;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.Activity;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Tick;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Runs the reconciler for one term, and quarantines the workloads on which it throws. It finds those workloads by
 * repeating the tick (one reconciler run) on subsets of the workloads, so the reconciler's stages need no error
 * handling and a tick that succeeds costs nothing extra.
 */
final class ContainedReconciler {
    private final Supplier<TickSource> reconcilers;
    private final Quarantines quarantines;
    private final Ids ids;

    /** When to retry each workload that failed in a tick. */
    private final SortedMap<Workload, Instant> retries = new TreeMap<>();

    private TickSource reconciler;
    private Tick lastTrial = new Tick(List.of(), Optional.empty());

    ContainedReconciler(Supplier<TickSource> reconcilers, Quarantines quarantines, Ids ids) {
        this.reconcilers = reconcilers;
        this.quarantines = quarantines;
        this.ids = ids;
        this.reconciler = reconcilers.get();
    }

    /**
     * Runs one tick, skipping quarantined workloads.
     *
     * @throws IllegalStateException if the tick fails even with every workload skipped
     */
    Tick tick(ClusterState state, Observed observed) {
        retry(state, observed);
        var skipped = quarantines.workloads();
        return Bug.attempt(
                () -> reconciler.tick(state, skipped.isEmpty() ? observed : observed.skipping(skipped), ids),
                bug -> isolate(state, observed, skipped, bug));
    }

    /** Runs a tick on a new reconciler, so that it neither uses nor affects the main reconciler's cache. */
    Tick trial(ClusterState state, Observed observed, SortedSet<Workload> skipped) {
        return reconcilers.get().tick(state, observed.skipping(skipped), ids);
    }

    /** Call when the changes of a tick are discarded: the reconciler's cache assumes that they were applied. */
    void reset() {
        reconciler = reconcilers.get();
    }

    /** When the control loop must next run for quarantined workloads: for a retry, or for the timeout of a removal. */
    Optional<Instant> wakeAt(Instant now) {
        return quarantines.workloads().isEmpty()
                ? Optional.empty()
                : retries.values().stream()
                        .min(Instant::compareTo)
                        .or(() -> Optional.of(now.plus(ContainmentLimits.RETRY_INTERVAL)));
    }

    private Tick isolate(ClusterState state, Observed observed, SortedSet<Workload> quarantined, Bug originalBug) {
        reset();
        var failing = FailingWorkloads.find(
                Workload.all(state),
                quarantined,
                Activity.RECONCILE,
                skipped -> Bug.catching(() -> lastTrial = trial(state, observed, skipped)));
        if (failing.isEmpty()) {
            quarantines.record(Activity.RECONCILE, "not reproducible", originalBug);
        }
        failing.forEach((workload, bug) -> {
            quarantines.quarantine(state, workload, Activity.RECONCILE, bug);
            retries.put(workload, observed.now().plus(ContainmentLimits.RETRY_INTERVAL));
        });
        // The last trial that passed covered every workload except the culprits.
        return lastTrial;
    }

    /** Retries quarantined workloads, because a bug may depend on a temporary condition such as a node that is down. */
    private void retry(ClusterState state, Observed observed) {
        if (retries.isEmpty()) {
            return;
        }
        retries.keySet().retainAll(quarantines.workloads());
        var due = retries.entrySet().stream()
                .filter(retry -> !observed.now().isBefore(retry.getValue()))
                .map(Map.Entry::getKey)
                .limit(ContainmentLimits.MAX_RETRIES_PER_ITERATION)
                .toList();
        for (var workload : due) {
            var others = new TreeSet<>(Workload.all(state));
            others.remove(workload);
            var bug = Bug.catching(() -> trial(state, observed, others));
            if (bug.isPresent()) {
                quarantines.quarantine(state, workload, Activity.RECONCILE, bug.get());
                retries.put(workload, observed.now().plus(ContainmentLimits.RETRY_INTERVAL));
            } else {
                quarantines.lift(workload);
                retries.remove(workload);
            }
        }
    }
}
