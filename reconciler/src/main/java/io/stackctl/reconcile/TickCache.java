package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.Workload;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.TasksBySpec;
import io.stackctl.volume.VolumeMount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/*
 * A tick is a function of its inputs, so a service that needed nothing in the last tick needs nothing now if its inputs
 * are the same objects. Its inputs are the service, its tasks, their nodes (all nodes for a global service), the
 * settings, its stack and, if it depends on them, the volumes, the nodes' applied revisions and the time.
 * A stored spec is modified in place only in a tick that examines its service. A service that waits for anything else,
 * such as capacity, is examined in every tick that does not repeat a QuietTick. Comparing by identity is safe: at
 * worst, an equal but distinct object is examined again. Services and their tasks are both in ID order and are
 * iterated together, so a tick over 10,000 idle services needs no lookups.
 */
/**
 * A cache that a leader keeps between ticks to skip unchanged services. It is not state: an empty cache leads to the
 * same result, only more slowly. Each new leader starts with an empty cache. Not thread-safe.
 */
public final class TickCache {
    /** A service that needed no changes, and needs none while the slowest node's revision is in {@code applied}. */
    private record IdleService(
            Service service, Table<TaskId, Task> tasks, Optional<Instant> wakeAt, AppliedRange applied) {}

    /**
     * The combined wake-up conditions of all idle services, so that a tick after a write that concerns no service need
     * not iterate over them.
     */
    private record AllIdle(Optional<Instant> wakeAt, AppliedRange applied) {}

    private List<IdleService> idle = List.of();
    /** Present while every service of {@link #lastExaminedState} is idle. */
    private Optional<AllIdle> allIdle = Optional.empty();

    private Optional<QuietTick> quiet = Optional.empty();
    /** Whether the current tick leaves no work to a later batch. */
    private boolean examinesAllWork;

    private Optional<ClusterState> lastExaminedState = Optional.empty();
    private Optional<ClusterState> lastSweptState = Optional.empty();
    private Optional<Instant> sweepAt = Optional.empty();
    private SortedSet<Workload> skipped = Collections.emptySortedSet();

    private Duration wallOffset = Duration.ZERO;
    private Table<NodeId, Node> knownNodes = Table.empty();

    /** Whether a network may have the gateway of a removed node. There are about as many gateways to check as tasks. */
    private boolean staleGateways = true;

    private final Optional<TickBatches> batches;

    /** Creates an empty cache. The first tick that uses it examines everything. */
    public TickCache() {
        this.batches = Optional.empty();
    }

    /**
     * Creates a cache that also limits every tick but the first to services with about this many tasks. The other services
     * are left for the following ticks, so their changes come later than without a cache.
     */
    public TickCache(int tasksPerTick) {
        if (tasksPerTick < 1) {
            throw new IllegalArgumentException("a tick must examine at least one task: " + tasksPerTick);
        }
        this.batches = Optional.of(new TickBatches(tasksPerTick));
    }

    /** Returns the work for this tick, without that of skipped workloads. */
    TickWork workFor(ClusterState state, Observed observed) {
        if (quiet.isPresent() && quiet.get().repeats(state, observed)) {
            return new TickWork(List.of(), false, quiet.get().wakeAt(), staleGateways);
        }
        quiet = Optional.empty();
        boolean first = lastExaminedState.isEmpty();
        var work = allWork(state, observed).without(observed.skipped(), state);
        knownNodes.forEachChange(state.nodes(), (_, _) -> {}, _ -> staleGateways = true);
        knownNodes = state.nodes();
        var batch = first || batches.isEmpty() ? work : batches.get().next(work, state, observed);
        examinesAllWork = batch.dirtyServices().size() == work.dirtyServices().size();
        return new TickWork(batch.dirtyServices(), batch.sweeps(), batch.wakeAt(), staleGateways);
    }

    /** Returns all work that is due, and keeps in the cache only the services that are still idle. */
    private TickWork allWork(ClusterState state, Observed observed) {
        if (!skipped.equals(observed.skipped())) {
            // Force a full pass: the last one did not cover the workloads that were skipped then.
            skipped = observed.skipped();
            staleGateways = true;
            lastSweptState = Optional.empty();
        }
        // Setting the wall clock invalidates the wake-up times of scheduled services.
        boolean sameInputs = wallOffset.equals(observed.wallOffset())
                && lastExaminedState
                        .map(before -> sameClusterInputs(before, state))
                        .orElse(false);
        wallOffset = observed.wallOffset();
        // Every write stores a request result, so only the expiry of results triggers a sweep (a pass over objects
        // other than services and tasks), not their addition.
        var resultsExpireAt = RequestExpiry.nextExpiry(state.requests());
        boolean sweeps = !lastSweptState
                        .map(before -> sameObjects(before, state))
                        .orElse(false)
                || sweepAt.map(when -> !observed.now().isBefore(when)).orElse(false)
                || resultsExpireAt.map(when -> !observed.now().isBefore(when)).orElse(false);
        if (!sweeps) {
            // Advance the baseline, so that the next comparison covers only the changes made after this state.
            lastSweptState = Optional.of(state);
        }
        var clusterWakeAt = sweeps ? Optional.<Instant>empty() : WakeConditions.earliest(sweepAt, resultsExpireAt);
        var stillIdle = allIdle.filter(all -> sameInputs && allStayIdle(all, state, observed));
        if (stillIdle.isPresent()) {
            return new TickWork(
                    List.of(),
                    sweeps,
                    WakeConditions.earliest(clusterWakeAt, stillIdle.get().wakeAt()));
        }
        allIdle = Optional.empty();
        if (!sameInputs) {
            idle = List.of();
            return new TickWork(state.services().keys().toList(), sweeps, clusterWakeAt);
        }
        var applied = NodeSyncProgress.of(state, observed).applied();
        var changedStacks = changedStacks(lastExaminedState.orElseThrow(), state);
        var changedNodes = changedNodes(lastExaminedState.orElseThrow(), state);
        var volumeUsers = affectedByVolumes(lastExaminedState.orElseThrow(), state);
        var dirtyServices = new ArrayList<ServiceId>();
        var stillIdleServices = new ArrayList<IdleService>(idle.size());
        var wakeAt = Optional.<Instant>empty();
        AppliedRange range = AppliedRange.ANY;
        var tasks = new TasksInOrder(state);
        int next = 0;
        for (var service : state.services()) {
            var serviceTasks = tasks.of(service.id());
            while (next < idle.size() && idle.get(next).service().id().compareTo(service.id()) < 0) {
                next++;
            }
            if (next < idle.size()
                    && staysIdle(idle.get(next), service, serviceTasks, applied, observed.now())
                    && service.stack().filter(changedStacks::contains).isEmpty()
                    && !volumeUsers.contains(service.id())
                    && !dependsOnAny(changedNodes, state, service, serviceTasks)) {
                stillIdleServices.add(idle.get(next));
                wakeAt = WakeConditions.earliest(wakeAt, idle.get(next).wakeAt());
                range = range.intersection(idle.get(next).applied());
            } else {
                dirtyServices.add(service.id());
            }
        }
        idle = stillIdleServices;
        lastExaminedState = Optional.of(state);
        if (dirtyServices.isEmpty()) {
            allIdle = Optional.of(new AllIdle(wakeAt, range));
        }
        return new TickWork(dirtyServices, sweeps, WakeConditions.earliest(clusterWakeAt, wakeAt));
    }

    @SuppressWarnings("ReferenceEquality") // Identity comparison is intended; see staysIdle.
    private boolean allStayIdle(AllIdle all, ClusterState state, Observed observed) {
        var before = lastExaminedState.orElseThrow();
        return before.services() == state.services()
                && before.nodes() == state.nodes()
                && before.tasks() == state.tasks()
                && before.stacks() == state.stacks()
                && before.volumes() == state.volumes()
                && all.wakeAt().map(observed.now()::isBefore).orElse(true)
                && (all.applied().equals(AppliedRange.ANY)
                        || all.applied()
                                .contains(NodeSyncProgress.of(state, observed).applied()));
    }

    private static Set<NodeId> changedNodes(ClusterState before, ClusterState after) {
        var changed = new TreeSet<NodeId>();
        before.nodes().forEachChange(after.nodes(), (id, _) -> changed.add(id), changed::add);
        return changed;
    }

    /**
     * Whether a change to any of these nodes can affect the service. Volumes can be on any node, so a service with
     * volumes depends on all nodes, as a global service does.
     */
    private static boolean dependsOnAny(
            Set<NodeId> nodes, ClusterState state, Service service, Table<TaskId, Task> tasks) {
        if (nodes.isEmpty()) {
            return false;
        }
        // A quarantined service may have lost its spec.
        return state.specs()
                        .get(service.spec())
                        .map(spec -> spec.mode().onEachNode() || VolumeMount.any(spec))
                        .orElse(true)
                || tasks.values()
                        .anyMatch(task -> task.node().filter(nodes::contains).isPresent());
    }

    private static Set<StackId> changedStacks(ClusterState before, ClusterState after) {
        var changed = new TreeSet<StackId>();
        before.stacks().forEachChange(after.stacks(), (id, _) -> changed.add(id), changed::add);
        return changed;
    }

    @SuppressWarnings("ReferenceEquality") // Anything but the identical objects from the last tick is examined again.
    private static boolean staysIdle(
            IdleService idle, Service service, Table<TaskId, Task> tasks, Revision applied, Instant now) {
        return idle.service() == service
                && idle.tasks() == tasks
                && idle.wakeAt().map(now::isBefore).orElse(true)
                && idle.applied().contains(applied);
    }

    private static boolean sameClusterInputs(ClusterState before, ClusterState after) {
        return before.settings().equalsExceptLastSubnet(after.settings());
    }

    /** The services that a change to the volume records can affect; none if there was no such change. */
    @SuppressWarnings("ReferenceEquality") // Identity comparison is intended; see staysIdle.
    private static Set<ServiceId> affectedByVolumes(ClusterState before, ClusterState after) {
        return before.volumes() == after.volumes() || onlyStandbysAdvanced(before.volumes(), after.volumes())
                ? Collections.emptySortedSet()
                : TasksBySpec.services(after, TickCache::dependsOnVolumes);
    }

    /** Co-located services also depend on the volumes of their peers, but they are never idle. */
    private static boolean dependsOnVolumes(ServiceSpec spec) {
        return !AnonymousVolumes.mounts(spec).isEmpty() || VolumeMount.any(spec);
    }

    /** Every copy to a standby changes the volume's record, which must not make the next tick examine services. */
    private static boolean onlyStandbysAdvanced(Table<String, LocalVolume> before, Table<String, LocalVolume> after) {
        var others = new ArrayList<String>();
        before.forEachChange(
                after,
                (name, volume) -> {
                    LocalVolume old = before.get(name).orElseGet(() -> LocalVolume.named(name));
                    if (old.standby().isEmpty()
                            || volume.standby().isEmpty()
                            || !old.withStandby(volume.standby()).equals(volume)) {
                        others.add(name);
                    }
                },
                others::add);
        return others.isEmpty();
    }

    @SuppressWarnings("ReferenceEquality") // Identity comparison is intended; see staysIdle.
    private static boolean sameObjects(ClusterState before, ClusterState after) {
        return before.volumes() == after.volumes()
                && before.nodes() == after.nodes()
                && before.settings() == after.settings()
                && before.stacks() == after.stacks()
                && before.services() == after.services()
                && before.specs() == after.specs()
                && before.formerVirtualIps() == after.formerVirtualIps()
                && before.networks() == after.networks()
                && onlyGainedStandalone(before.secrets(), after.secrets(), StoredSecret::stack)
                && onlyGainedStandalone(before.configs(), after.configs(), StoredConfig::stack)
                && before.logins() == after.logins()
                && before.replicaFiles() == after.replicaFiles();
    }

    /**
     * Whether the only changes are new secrets or configs that belong to no stack. Those need no sweep, because a sweep
     * removes only the secrets and configs of stacks.
     */
    private static <K extends Comparable<K>, V> boolean onlyGainedStandalone(
            Table<K, V> before, Table<K, V> after, Function<V, Optional<StackId>> owner) {
        var others = new ArrayList<K>();
        before.forEachChange(
                after,
                (key, row) -> {
                    if (owner.apply(row).isPresent() || before.contains(key)) {
                        others.add(key);
                    }
                },
                others::add);
        return others.isEmpty();
    }

    /** Records the services for which the finished draft had no work. */
    void recordIdle(ClusterState state, TickWork work, TickDraft draft) {
        lastExaminedState = Optional.of(state);
        batches.ifPresent(current -> current.finish(draft));
        if (work.sweeps()) {
            lastSweptState =
                    draft.reachedChangeLimit() || draft.needsAnotherSweep() ? Optional.empty() : Optional.of(state);
            sweepAt = draft.wakeConditions().clusterTimer();
            staleGateways = staleGateways
                    && (draft.reachedChangeLimit() || !draft.state().networks().equals(state.networks()));
        }
        if (draft.reachedChangeLimit()) {
            return; // Mark nothing idle: a service whose changes did not fit in the tick would look idle.
        }
        var updated = new ArrayList<>(idle);
        for (var id : work.dirtyServices()) {
            if (!draft.touched(id) && !draft.wakeConditions().staysAwake(id)) {
                updated.add(new IdleService(
                        state.services().get(id).orElseThrow(),
                        state.tasks().of(id),
                        draft.wakeConditions().serviceTimer(id),
                        draft.wakeConditions().slowestNode(id)));
            }
        }
        updated.sort(Comparator.comparing(entry -> entry.service().id()));
        idle = updated;
        quiet = asQuietTick(state, work, draft);
    }

    @SuppressWarnings("ReferenceEquality") // A draft without writes keeps its state object.
    private Optional<QuietTick> asQuietTick(ClusterState state, TickWork work, TickDraft draft) {
        WakeConditions conditions = draft.wakeConditions();
        if (draft.state() != state || !examinesAllWork || conditions.dependsOnContact()) {
            return Optional.empty();
        }
        AppliedRange slowestNode = conditions.slowestNode();
        for (IdleService service : idle) {
            slowestNode = slowestNode.intersection(service.applied());
        }
        Optional<Instant> wakeAt = WakeConditions.earliest(work.wakeAt(), conditions.earliestTimer());
        return Optional.of(new QuietTick(state, draft.observed(), wakeAt, slowestNode, conditions.nodes()));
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
