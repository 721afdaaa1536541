package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Workload;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/*
 * Stages see a state that includes all changes so far, which is cheap because tables share structure. Writes are
 * tracked by key and turned into changes at the end, so ten writes to a network become one change. Related changes are
 * added together or, if they would exceed the tick's change limit, not at all. The draft then records that it has
 * reached the limit, and the next tick, which follows immediately, finds the same work again.
 */
/**
 * The transaction that a tick is building: the resulting state, the modified objects, and the timers for later ticks.
 */
final class TickDraft {
    /** Stages ask for the spec of the same service several times for each of its tasks. */
    private record SpecLookup(Service service, Table<SpecKey, ServiceSpec> specs, ServiceSpec spec) {}

    /** Every stage asks for the examined services, and most stages change none. */
    private record Examined(Table<ServiceId, Service> all, List<Service> services) {}

    private final ClusterState before;
    private final Observed observed;
    private final Ids ids;
    private final TickWork work;
    private final Edits edits = new Edits();
    private final WakeConditions wakeConditions = new WakeConditions();
    private Table<ServiceId, SlotIndex> slotIndexes = Table.empty();
    private Optional<Revision> applied = Optional.empty();
    private final AddressUsage addresses = new AddressUsage();
    private final NetworkNames networks;
    private final VolumeScheduler volumes;
    private ClusterState state;
    private @Nullable SpecLookup lastLookup;
    private @Nullable Examined examined;
    private int nextOrdinal;
    private int characters;
    private boolean changeLimitReached;
    private boolean needsAnotherSweep;
    private Optional<Boolean> allNodesKeepTasks = Optional.empty();

    TickDraft(ClusterState state, Observed observed, Ids ids, TickWork work) {
        this.before = state;
        this.state = state;
        this.observed = observed;
        this.ids = ids;
        this.work = work;
        this.networks = new NetworkNames(this);
        this.volumes = new VolumeScheduler(state);
    }

    ClusterState state() {
        return state;
    }

    /** The state at the start of the tick. */
    ClusterState before() {
        return before;
    }

    Observed observed() {
        return observed;
    }

    Instant now() {
        return observed.now();
    }

    /** How far the wall clock is ahead of {@link #now}. */
    Duration wallOffset() {
        return observed.wallOffset();
    }

    /** The wall-clock time of a schedule's first run after the given one. */
    Optional<Instant> nextRun(Schedule schedule, Instant after) {
        return observed.cronEvaluator().next(schedule, after);
    }

    /** The revision that this draft will have as a transaction. */
    Revision revision() {
        return before.revision().next();
    }

    AddressUsage addresses() {
        return addresses;
    }

    NetworkNames networks() {
        return networks;
    }

    VolumeScheduler volumes() {
        return volumes;
    }

    Ids ids() {
        return ids;
    }

    CreationOrder nextCreationOrder() {
        return new CreationOrder(revision(), nextOrdinal++);
    }

    /** Whether this tick examines the service or, for a deleted service, the objects that it left behind. */
    boolean examines(ServiceId service) {
        return work.has(service) || (work.sweeps() && !before.services().contains(service));
    }

    /**
     * Whether this tick may read and change the stack. It is false for a quarantined stack. A stage that iterates over
     * stacks must check it, or quarantining a stack would not stop it from triggering a bug in that stage. {@link
     * #services} is filtered already.
     */
    boolean reconciles(StackId stack) {
        return !observed.skipped().contains(new Workload.OfStack(stack));
    }

    /** The current state without the skipped stacks, for helpers that iterate over all stacks of a state. */
    ClusterState withoutSkippedStacks() {
        var remaining = state;
        for (var workload : observed.skipped()) {
            if (workload instanceof Workload.OfStack(var id)) {
                remaining = remaining.with(new Change.RemoveStack(id));
            }
        }
        return remaining;
    }

    /** Whether this tick may change a network, secret or config with the given owner. */
    boolean reconciles(Optional<StackId> owner) {
        return owner.isEmpty() || reconciles(owner.get());
    }

    /** Whether this tick may change the service. True if the service no longer exists. */
    boolean reconciles(ServiceId service) {
        return observed.skipped().isEmpty()
                || Workload.of(before, service)
                        .filter(workload -> observed.skipped().contains(workload))
                        .isEmpty();
    }

    /** Whether this tick examines objects other than services and tasks. */
    boolean sweeps() {
        return work.sweeps();
    }

    boolean checksGateways() {
        return work.checksGateways();
    }

    /**
     * Makes the next tick also examine objects other than services and tasks. Call it when the outcome for such an
     * object depends on tasks.
     */
    void requestAnotherSweep() {
        needsAnotherSweep = true;
    }

    boolean needsAnotherSweep() {
        return needsAnotherSweep;
    }

    /**
     * The services to examine, including the changes of earlier stages. Empty once the tick has reached its change
     * limit.
     */
    @SuppressWarnings("ReferenceEquality") // An unchanged table is the same object.
    List<Service> services() {
        if (isExhausted()) {
            return List.of();
        }
        if (examined == null || examined.all() != state.services()) {
            var services = new ArrayList<Service>(work.dirtyServices().size());
            for (var id : work.dirtyServices()) {
                state.services().get(id).ifPresent(services::add);
            }
            examined = new Examined(state.services(), List.copyOf(services));
        }
        return examined.services();
    }

    SlotIndex slotIndex(Service service) {
        SlotIndex index = slotIndexes.get(service.id()).orElse(null);
        if (index == null) {
            index = SlotIndex.of(state.tasks().of(service.id()));
            slotIndexes = slotIndexes.with(service.id(), index);
        }
        return index;
    }

    @SuppressWarnings("ReferenceEquality") // Both are immutable, so the same objects give the same result.
    ServiceSpec spec(Service service) {
        if (lastLookup == null || lastLookup.service() != service || lastLookup.specs() != state.specs()) {
            lastLookup = new SpecLookup(service, state.specs(), state.spec(service));
        }
        return lastLookup.spec();
    }

    ServiceSpec spec(Task task) {
        return state.spec(task.spec());
    }

    /** Whether the node is down or does not exist. Its tasks neither receive updates nor report their status. */
    boolean isLost(Optional<NodeId> node) {
        return node.isPresent()
                && state.nodes()
                        .get(node.get())
                        .map(found -> found.status().state() == Node.State.DOWN)
                        .orElse(true);
    }

    /** The time of this leader's last contact with the node, or of its election if there has been none. */
    Instant lastContact(NodeId node) {
        wakeConditions.wakeOnContact();
        return observed.lastContact(node);
    }

    boolean isConnected(NodeId node) {
        wakeConditions.wakeOnContact();
        var observation = observed.nodes().get(node);
        return observation != null && observation.connected();
    }

    /** Whether no node is down, or drained while it has tasks, so that all tasks can stay where they are. */
    boolean allNodesKeepTasks() {
        if (allNodesKeepTasks.isEmpty()) {
            boolean all = true;
            for (var node : state.nodes()) {
                // The managers of a large cluster are usually drained for good.
                all &= node.keepsTasks()
                        || (node.status().state() != Node.State.DOWN
                                && !state.tasks().wantedByNode().contains(node.id()));
            }
            allNodesKeepTasks = Optional.of(all);
        }
        return allNodesKeepTasks.get();
    }

    /**
     * Whether every node that is neither down nor out of sync has applied the revision. The reconciler examines the
     * service again when the answer changes.
     */
    boolean isAppliedEverywhere(Service service, Revision revision) {
        boolean applied = revision.compareTo(appliedRevision()) <= 0;
        wakeConditions.wakeOutside(service.id(), AppliedRange.of(revision, applied));
        return applied;
    }

    /**
     * Whether the node has applied the revision to its DNS and load balancers. True for a lost node, which is not
     * waited for.
     */
    boolean hasApplied(NodeId node, Revision revision) {
        if (isLost(Optional.of(node))) {
            return true;
        }
        var observation = observed.nodes().get(node);
        if (observation == null) {
            wakeConditions.wakeOnContact();
            return false;
        }
        boolean applied = observation.applied().compareTo(revision) >= 0;
        wakeConditions.wakeOutside(node, AppliedRange.of(revision, applied));
        return applied;
    }

    boolean outOfSync(NodeId node) {
        return before.nodes().get(node).filter(Node::isOutOfSync).isPresent();
    }

    private Revision appliedRevision() {
        if (applied.isEmpty()) {
            applied = Optional.of(NodeSyncProgress.of(before, observed).applied());
        }
        return applied.get();
    }

    /** Adds all of the changes, or none if they do not fit in this tick. */
    boolean put(Change... changes) {
        return put(List.of(changes));
    }

    boolean put(List<Change> changes) {
        int addedCharacters = 0;
        for (var change : changes) {
            addedCharacters += characters(change);
        }
        boolean tooLong = characters + addedCharacters > Limits.CHARACTERS_PER_TICK;
        // A batch that exceeds a limit by itself gets a tick of its own. Otherwise it would never be applied.
        if (edits.size() > 0 && (tooLong || edits.size() + changes.size() > Limits.CHANGES_PER_TICK)) {
            changeLimitReached = true;
            return false;
        }
        characters += addedCharacters;
        for (var change : changes) {
            edits.touch(change);
            updateSlotIndexes(change);
            state = state.with(change);
        }
        return true;
    }

    /** The length of the agent-reported text, the only part of a change that can be long. */
    private static int characters(Change change) {
        return change instanceof Change.PutTask(var task) ? task.status().characters() : 0;
    }

    /** Updates the cached slot indexes. Must be called before {@code change} is applied to the state. */
    private void updateSlotIndexes(Change change) {
        switch (change) {
            case Change.PutTask(var task) -> slotIndexes.get(task.service()).ifPresent(index -> index.put(task));
            case Change.RemoveTask(var key) ->
                slotIndexes
                        .get(key.service())
                        .ifPresent(index -> state.tasks().get(key).ifPresent(index::remove));
            default -> {}
        }
    }

    boolean put(Task task) {
        return put(new Change.PutTask(task));
    }

    /** Records why the task waits, unless that is recorded already. */
    void putWaitReason(Task task, WaitReason reason) {
        Task waiting = task.withWaitReason(reason);
        if (!waiting.equals(task)) {
            put(waiting);
        }
    }

    /** Schedules a tick for the service at the given time. */
    void wakeAt(Service service, Instant when) {
        wakeConditions.wakeAt(service.id(), when);
    }

    /** Schedules a cluster-wide tick at the given time. */
    void wakeAt(Instant when) {
        wakeConditions.wakeAt(when);
    }

    /**
     * Examines the service in every tick that does not repeat a {@link QuietTick}, because it waits for something
     * external such as capacity on a node.
     */
    void keepAwake(Service service) {
        wakeConditions.keepAwake(service.id());
    }

    WakeConditions wakeConditions() {
        return wakeConditions;
    }

    boolean reachedChangeLimit() {
        return changeLimitReached;
    }

    /**
     * Whether further work can be left to the next tick: this tick has reached its change limit and has at least one
     * change.
     */
    boolean isExhausted() {
        return changeLimitReached && edits.size() > 0;
    }

    boolean touched(ServiceId service) {
        return edits.touched(service);
    }

    /** The changes so far. */
    List<Change> changes() {
        return edits.between(before, state);
    }
}
