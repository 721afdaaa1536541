package io.stackctl.node.control.containment;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Workload;
import io.stackctl.node.metrics.Activity;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.PartialNodeStates;
import io.stackctl.view.ViewGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Computes the desired node states so that a bug affects only the workload that triggers it. Not thread-safe.
 *
 * <p>Desired node states are built from views, which are data derived from the cluster state. A bug in the views of one
 * service leaves its previous views in place. A bug in a view that services share is traced to workloads by bisection,
 * and those workloads are left out of that view; every transaction then costs a full computation.
 */
public final class ContainedNodeStates {
    private final Quarantines quarantines;

    /** Services whose own views are incomplete. Every transaction retries them. */
    private SortedMap<ServiceId, Bug> failingServices = new TreeMap<>();

    /** Workloads that are left out of the shared views. */
    private SortedMap<Workload, Bug> omittedWorkloads = new TreeMap<>();

    private Optional<Bug> unattributedBug = Optional.empty();

    public ContainedNodeStates(Quarantines quarantines) {
        this.quarantines = quarantines;
    }

    /** Computes the desired node states from scratch. Returns empty after a bug that belongs to no workload. */
    public Optional<DesiredNodeStates> compute(ClusterState state) {
        unattributedBug = Optional.empty();
        var nodeStates = Bug.attempt(
                () -> {
                    var complete = computeWithViewGuard(guard -> DesiredNodeStates.of(state, guard));
                    omittedWorkloads = new TreeMap<>();
                    return Optional.of(complete);
                },
                bug -> isolate(state, bug));
        reportFailing(state);
        return nodeStates;
    }

    /** Like {@link #compute}, incrementally. */
    public Optional<DesiredNodeStates> next(DesiredNodeStates before, ClusterState after, List<Change> changes) {
        if (!omittedWorkloads.isEmpty()) {
            return compute(after);
        }
        return Bug.attempt(
                () -> {
                    var nodeStates =
                            computeWithViewGuard(guard -> before.next(after, withRetries(after, changes), guard));
                    reportFailing(after);
                    return Optional.of(nodeStates);
                },
                bug -> {
                    quarantines.record(Activity.PUBLISH, "incremental update", bug);
                    return compute(after);
                });
    }

    /** Returns the bug that belongs to no workload, if one made the last computation return empty. */
    public Optional<Bug> unattributedBug() {
        return unattributedBug;
    }

    /**
     * Reports the failing workloads. Also called when a manager becomes the leader, because the reports that it made as
     * a follower did not quarantine any workload.
     */
    public void reportFailing(ClusterState state) {
        failingServices.forEach((service, bug) -> Workload.of(state, service)
                .ifPresent(workload -> quarantines.report(state, workload, Activity.PUBLISH, bug)));
        omittedWorkloads.forEach((workload, bug) -> quarantines.report(state, workload, Activity.PUBLISH, bug));
    }

    private Optional<DesiredNodeStates> isolate(ClusterState state, Bug bug) {
        return Bug.attempt(
                () -> {
                    Function<SortedSet<Workload>, Optional<Bug>> trial =
                            skipped -> Bug.catching(() -> computeWithout(state, skipped));
                    if (omittedWorkloads.isEmpty()
                            || trial.apply(new TreeSet<>(omittedWorkloads.keySet()))
                                    .isPresent()) {
                        omittedWorkloads = FailingWorkloads.find(
                                Workload.all(state), new TreeSet<>(), Activity.PUBLISH, trial::apply);
                    }
                    return Optional.of(computeWithout(state, new TreeSet<>(omittedWorkloads.keySet())));
                },
                _ -> {
                    quarantines.record(Activity.PUBLISH, "all nodes", bug);
                    unattributedBug = Optional.of(bug);
                    return Optional.empty();
                });
    }

    private DesiredNodeStates computeWithout(ClusterState state, SortedSet<Workload> skipped) {
        return computeWithViewGuard(guard -> PartialNodeStates.without(state, skipped, guard));
    }

    private List<Change> withRetries(ClusterState state, List<Change> changes) {
        if (failingServices.isEmpty()) {
            return changes;
        }
        var all = new ArrayList<>(changes);
        for (var id : failingServices.keySet()) {
            state.services().get(id).ifPresent(service -> all.add(new Change.PutService(service)));
            state.tasks().of(id).forEach((_, task) -> all.add(new Change.PutTask(task)));
        }
        return all;
    }

    private DesiredNodeStates computeWithViewGuard(Function<ViewGuard, DesiredNodeStates> work) {
        var failed = new TreeMap<ServiceId, Bug>();
        var nodeStates = work.apply(new ViewGuard() {
            @Override
            public <T> T attempt(ServiceId service, BooleanSupplier needed, Supplier<T> part, Supplier<T> fallback) {
                return Bug.attempt(part, bug -> {
                    if (needed.getAsBoolean()) {
                        failed.putIfAbsent(service, bug);
                    } else {
                        quarantines.record(Activity.PUBLISH, "an outdated task", bug);
                    }
                    return fallback.get();
                });
            }
        });
        failingServices = failed;
        return nodeStates;
    }
}
