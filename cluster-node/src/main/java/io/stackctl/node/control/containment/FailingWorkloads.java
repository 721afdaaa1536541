package io.stackctl.node.control.containment;

import io.stackctl.cluster.Workload;
import io.stackctl.node.metrics.Activity;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the workloads that make a computation fail, by bisection. Each trial includes everything that has passed so
 * far, so the search also finds a failure that needs two workloads, and the remaining workloads are known to pass
 * together.
 */
public final class FailingWorkloads<E extends Exception> {

    /** Runs the computation without some workloads. */
    public interface Trial<E extends Exception> {
        Optional<Bug> without(SortedSet<Workload> skipped) throws E;
    }

    private final Trial<E> trial;
    private final TreeSet<Workload> skipped;
    private final SortedMap<Workload, Bug> failing = new TreeMap<>();
    private int trials;

    private FailingWorkloads(Trial<E> trial, Collection<Workload> all) {
        this.trial = trial;
        this.skipped = new TreeSet<>(all);
    }

    /**
     * Searches all workloads except those in {@code knownFailing}, which every trial skips.
     *
     * @throws IllegalStateException if the computation fails even with all workloads skipped
     */
    public static <E extends Exception> SortedMap<Workload, Bug> find(
            List<Workload> all, SortedSet<Workload> knownFailing, Activity activity, Trial<E> trial) throws E {
        var search = new FailingWorkloads<>(trial, all);
        var unattributedBug = trial.without(search.skipped);
        if (unattributedBug.isPresent()) {
            throw unattributedBug.get().fatal(activity);
        }
        search.bisect(all.stream()
                .filter(workload -> !knownFailing.contains(workload))
                .toList());
        return search.failing;
    }

    private void bisect(List<Workload> group) throws E {
        if (group.isEmpty()) {
            return;
        }
        group.forEach(workload -> skipped.remove(workload));
        trials++;
        var bug = trial.without(skipped);
        if (bug.isEmpty()) {
            return;
        }
        skipped.addAll(group);
        if (group.size() == 1 || trials >= ContainmentLimits.MAX_TRIALS) {
            group.forEach(workload -> failing.put(workload, bug.get()));
        } else {
            bisect(group.subList(0, group.size() / 2));
            bisect(group.subList(group.size() / 2, group.size()));
        }
    }
}
