package io.stackctl.node.control.containment;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Workload;
import io.stackctl.node.metrics.Activity;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects bug reports from all threads of a manager, and tracks the workloads (stacks and standalone services) that it
 * has quarantined as the leader. The reconciler skips a quarantined workload.
 *
 * <p>The leader's memory is authoritative, so quarantining does not depend on a write.
 * The state holds a copy for followers and events. A new leader starts without quarantines: it may run a fixed version.
 */
public final class Quarantines {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantines.class);

    private final InstantSource clock;
    private final Runnable onQuarantine;
    private final BugLog bugs;

    /** The revision of each workload's last change by a request. A bug seen in an older state may be obsolete. */
    private final Map<Workload, Revision> lastChangedRevisions = new HashMap<>();

    private volatile Table<Workload, Quarantine> active = Table.empty();
    private volatile boolean leading;

    /** {@code onQuarantine} wakes the control loop, and must not block. */
    public Quarantines(InstantSource clock, Runnable onQuarantine) {
        this.clock = clock;
        this.onQuarantine = onQuarantine;
        this.bugs = new BugLog(clock);
    }

    /** Called when this manager becomes the leader. Earlier reports were only logged. */
    public synchronized void startLeading() {
        active = Table.empty();
        lastChangedRevisions.clear();
        leading = true;
    }

    public synchronized void stopLeading() {
        leading = false;
        active = Table.empty();
    }

    /** Records a bug that needs no quarantine. */
    public void record(Activity activity, String subject, Bug bug) {
        bugs.record(activity, subject, bug);
    }

    /**
     * Records a bug that another thread hit while it processed {@code state}, which may be outdated. The leader
     * quarantines the workload unless it has changed since.
     */
    public synchronized void report(ClusterState state, Workload workload, Activity activity, Bug bug) {
        if (state.revision().compareTo(lastChangedRevisions.getOrDefault(workload, Revision.ZERO)) >= 0) {
            quarantine(state, workload, activity, bug);
        }
    }

    /** Records a bug in the newest state. The leader quarantines the workload. */
    public synchronized void quarantine(ClusterState state, Workload workload, Activity activity, Bug bug) {
        var name = workload.nameIn(state);
        bugs.record(activity, workload.kind() + " " + name.orElse(workload.key()), bug);
        if (leading && name.isPresent() && !active.contains(workload)) {
            var quarantine = new Quarantine(workload, name.get(), clock.instant(), activity.description(), bug.cause());
            active = active.with(workload, quarantine);
            LOG.error("{}", quarantine.explanation());
            onQuarantine.run();
        }
    }

    /** Records that a request changes the workload in {@code revision}, and lifts its quarantine. */
    public synchronized void recordChange(Workload workload, Revision revision) {
        lastChangedRevisions.put(workload, revision);
        lift(workload);
    }

    public synchronized void lift(Workload workload) {
        active.get(workload).ifPresent(lifted -> LOG.info("the quarantine of {} is lifted", lifted.subject()));
        active = active.without(workload);
    }

    /** The workloads that the reconciler must skip. */
    public SortedSet<Workload> workloads() {
        var current = active;
        return current.isEmpty()
                ? Collections.emptySortedSet()
                : new TreeSet<>(current.keys().toList());
    }

    /** Returns the quarantines to show to clients together with {@code state}. */
    public Table<Workload, Quarantine> forClients(ClusterState state) {
        return leading ? active : state.quarantines();
    }

    /** Forgets workloads that no longer exist, and returns the changes that update the copy in the state. */
    public synchronized List<Change> changes(ClusterState state) {
        if (lastChangedRevisions.size()
                > 2 * (state.stacks().size() + state.services().size())) {
            lastChangedRevisions
                    .keySet()
                    .removeIf(workload -> workload.nameIn(state).isEmpty());
        }
        if (active.isEmpty() && state.quarantines().isEmpty()) {
            return List.of();
        }
        active.keys().filter(workload -> workload.nameIn(state).isEmpty()).forEach(this::lift);
        var changes = new ArrayList<Change>();
        state.quarantines()
                .forEachChange(
                        active,
                        (_, quarantine) -> changes.add(new Change.PutQuarantine(quarantine)),
                        workload -> changes.add(new Change.RemoveQuarantine(workload)));
        return changes.stream().limit(Limits.CHANGES_PER_TICK).toList();
    }

    /** Returns the number of bugs, by activity, that this manager has caught since it started. */
    public Map<Activity, Long> bugCounts() {
        return bugs.counts();
    }
}
