package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.Workload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/*
 * A tick is a function of its inputs, so a service that needed nothing in the last tick needs nothing now if its inputs
 * are the same objects. Its inputs are the service, its tasks, the nodes, the settings, the stacks and, if it depends
 * on them, the nodes' applied revisions and the time. A spec never changes under its key. A service that waits for
 * anything else, such as capacity, is examined in every tick. Comparing by identity is safe: at worst, an equal but
 * distinct object is examined again. Services and their tasks are both in ID order and are iterated together, so a tick
 * over 10,000 sleeping services needs no lookups.
 */
/**
 * A cache that a leader keeps between ticks to skip unchanged services. It is not state: an empty memo produces the
 * same changes, only more slowly. Each new leader starts with an empty memo. Not thread-safe.
 */
public final class Memo {
    /**
     * A service that needed no changes. {@code followed} is empty if the service does not depend on the nodes' applied
     * revisions.
     */
    private record Quiet(
            Service service, Table<TaskId, Task> tasks, Optional<Instant> wakeAt, Optional<Revision> followed) {}

    private List<Quiet> quiet = List.of();
    private Optional<ClusterState> looked = Optional.empty();
    private Optional<ClusterState> swept = Optional.empty();
    private Optional<Instant> sweepAt = Optional.empty();
    private SortedSet<Workload> skipped = Collections.emptySortedSet();

    /** Creates an empty memo. The first tick that uses it examines everything. */
    public Memo() {}

    /** Returns the work for this tick, and keeps only the services that are still asleep in the memo. */
    Agenda agenda(ClusterState state, Observed observed) {
        if (!skipped.equals(observed.skipped())) {
            // The last sweep did not cover the workloads that were skipped then.
            skipped = observed.skipped();
            swept = Optional.empty();
        }
        boolean same = looked.map(before -> sameSurroundings(before, state)).orElse(false);
        // Every write stores a request result, which must not trigger a sweep by itself.
        var answersAt = RequestExpiry.due(state.requests());
        boolean sweeps = !swept.map(before -> sameObjects(before, state)).orElse(false)
                || sweepAt.map(when -> !observed.now().isBefore(when)).orElse(false)
                || answersAt.map(when -> !observed.now().isBefore(when)).orElse(false);
        if (!same) {
            quiet = List.of();
            return new Agenda(state.services().keys().toList(), sweeps, Optional.empty());
        }
        var followed = NodeSyncProgress.of(state, observed).followed();
        var awake = new ArrayList<ServiceId>();
        var sleeping = new ArrayList<Quiet>(quiet.size());
        Optional<Instant> wakeAt = sweeps ? Optional.empty() : WakeConditions.earliest(sweepAt, answersAt);
        var tasks = new TasksInOrder(state);
        int next = 0;
        for (var service : state.services()) {
            var own = tasks.of(service.id());
            while (next < quiet.size() && quiet.get(next).service().id().compareTo(service.id()) < 0) {
                next++;
            }
            if (next < quiet.size() && sleeps(quiet.get(next), service, own, followed, observed.now())) {
                sleeping.add(quiet.get(next));
                wakeAt = WakeConditions.earliest(wakeAt, quiet.get(next).wakeAt());
            } else {
                awake.add(service.id());
            }
        }
        quiet = sleeping;
        return new Agenda(awake, sweeps, wakeAt);
    }

    @SuppressWarnings("ReferenceEquality") // Anything but the identical objects from the last tick is examined again.
    private static boolean sleeps(
            Quiet quiet, Service service, Table<TaskId, Task> tasks, Revision followed, Instant now) {
        return quiet.service() == service
                && quiet.tasks() == tasks
                && quiet.wakeAt().map(now::isBefore).orElse(true)
                && quiet.followed().map(followed::equals).orElse(true);
    }

    @SuppressWarnings("ReferenceEquality") // Identity comparison is intended; see sleeps.
    private static boolean sameSurroundings(ClusterState before, ClusterState now) {
        return before.nodes() == now.nodes()
                && before.settings() == now.settings()
                && before.stacks() == now.stacks()
                && before.volumes() == now.volumes();
    }

    @SuppressWarnings("ReferenceEquality") // Identity comparison is intended; see sleeps.
    private static boolean sameObjects(ClusterState before, ClusterState now) {
        return sameSurroundings(before, now)
                && before.services() == now.services()
                && before.specs() == now.specs()
                && before.networks() == now.networks()
                && before.secrets() == now.secrets()
                && before.configs() == now.configs()
                && before.logins() == now.logins();
    }

    /** Records the services for which the finished draft had no work. */
    void learn(ClusterState state, Agenda agenda, Draft draft) {
        looked = Optional.of(state);
        if (agenda.sweeps()) {
            swept = draft.full() || draft.sweepsAgain() ? Optional.empty() : Optional.of(state);
            sweepAt = draft.wakes().ofCluster();
        }
        if (draft.full()) {
            return; // Work that did not fit in the tick is indistinguishable from no work.
        }
        var learnt = new ArrayList<>(quiet);
        for (var id : agenda.awake()) {
            if (!draft.touched(id) && !draft.wakes().staysAwake(id)) {
                var followed =
                        draft.wakes().dependsOnSights(id) ? Optional.of(draft.followed()) : Optional.<Revision>empty();
                learnt.add(new Quiet(
                        state.services().get(id).orElseThrow(),
                        state.tasks().of(id),
                        draft.wakes().of(id),
                        followed));
            }
        }
        learnt.sort(Comparator.comparing(it -> it.service().id()));
        quiet = learnt;
    }

    /** Looks up the task tables of services, which must be requested in ID order. */
    private static final class TasksInOrder {
        private final List<ServiceId> ids = new ArrayList<>();
        private final List<Table<TaskId, Task>> tables = new ArrayList<>();
        private int next;

        TasksInOrder(ClusterState state) {
            state.tasks().byService().forEach((id, table) -> {
                ids.add(id);
                tables.add(table);
            });
        }

        Table<TaskId, Task> of(ServiceId service) {
            while (next < ids.size() && ids.get(next).compareTo(service) < 0) {
                next++;
            }
            return next < ids.size() && ids.get(next).equals(service) ? tables.get(next) : Table.empty();
        }
    }
}
