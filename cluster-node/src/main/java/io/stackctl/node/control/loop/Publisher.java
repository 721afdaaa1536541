package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Transaction;
import io.stackctl.node.control.containment.ContainedNodeStates;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.Activity;
import io.stackctl.node.store.Store;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.LastChanges;
import io.stackctl.view.PartialNodeStates;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/*
 * The lock is only used for waiting: the desired node states are one immutable value in a volatile field. A slow reader
 * skips revisions but always sees the latest. It compares what it last sent with the current state, so nothing is lost.
 */
/**
 * Publishes committed state. Updates the desired state of every node after each transaction, and wakes threads that are
 * waiting for a newer revision.
 */
public final class Publisher implements Store.Listener {
    private final ControlLoop loop;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition revisionChanged = lock.newCondition();
    private volatile DesiredNodeStates nodeStates = DesiredNodeStates.of(ClusterState.EMPTY);
    private final UpdateRounds rounds = new UpdateRounds(this, System::nanoTime);

    /** Written before {@link #nodeStates}, so that it is never older than the node states that a reader has seen. */
    private volatile LastChanges lastChanges = LastChanges.everything(Revision.ZERO);

    /** Also written before {@link #nodeStates}. */
    private volatile Revision lastUrgent = Revision.ZERO;

    private volatile List<String> managers = List.of();
    private volatile SoonServingTasks soonServing = SoonServingTasks.NONE;
    private volatile boolean closed;
    private final ContainedNodeStates containedStates;
    private final TermStartState termStart = new TermStartState();

    /**
     * False while {@link #nodeStates} holds only the cluster state, without desired node states: in safe mode, or after
     * a bug that belongs to no service.
     */
    private volatile boolean hasNodeStates;

    /** Used only by the store's thread. */
    private boolean leading;

    public Publisher(ControlLoop loop) {
        this.loop = loop;
        this.containedStates = new ContainedNodeStates(loop.quarantines());
        this.hasNodeStates = !loop.inSafeMode();
    }

    /** Whether {@link #nodeStates} may be sent to nodes. Check this after reading them. */
    public boolean hasNodeStates() {
        return hasNodeStates;
    }

    public Quarantines quarantines() {
        return loop.quarantines();
    }

    /** The latest state, with the desired node states derived from it. */
    public DesiredNodeStates nodeStates() {
        return nodeStates;
    }

    public UpdateRounds rounds() {
        return rounds;
    }

    /** The latest state, for a new round or for a session that must not wait for one. */
    public UpdateRounds.Round latest() {
        boolean hadNodeStates = hasNodeStates;
        var latest = nodeStates;
        return new UpdateRounds.Round(latest, lastChanges, hadNodeStates && hasNodeStates, lastUrgent);
    }

    public TermStartState termStart() {
        return termStart;
    }

    /** The managers' addresses in the latest state. Computed once for all sessions. */
    public List<String> managers() {
        return managers;
    }

    public ClusterState state() {
        return nodeStates.state();
    }

    /**
     * Waits for a revision after {@code seen}, for the timeout, or for the publisher to close.
     *
     * @return the latest desired node states, in every case
     */
    public DesiredNodeStates awaitAfter(Revision seen, Duration timeout) throws InterruptedException {
        long remaining = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (!closed && remaining > 0 && nodeStates.state().revision().compareTo(seen) <= 0) {
                remaining = revisionChanged.awaitNanos(Math.min(remaining, TimeUnit.MINUTES.toNanos(1)));
            }
        } finally {
            lock.unlock();
        }
        return nodeStates;
    }

    /**
     * Whether to delay sending the latest revision to this node slightly. Traffic is routed to a new task only after
     * its own node is ready to accept it, so that node gets the revision first: the other nodes are waiting for it.
     */
    public boolean shouldDelay(NodeId node) {
        var current = soonServing;
        return !current.urgent()
                && !current.tasks().isEmpty()
                && !current.tasks().containsValue(node);
    }

    /** Whether the node's changes since {@code sent} may wait. A task that is about to serve waits for its own node. */
    public boolean mayDefer(UpdateRounds.Round round, NodeId node, DesiredNodeStates sent) {
        return round.canWait(node, sent) && !soonServing.tasks().containsValue(node);
    }

    /**
     * Tasks that are about to receive traffic.
     *
     * @param tasks the tasks and their nodes
     * @param urgent whether the latest revision takes other tasks out of service, which every node must learn
     *     immediately
     */
    private record SoonServingTasks(Map<TaskKey, NodeId> tasks, boolean urgent) {
        static final SoonServingTasks NONE = new SoonServingTasks(Map.of(), false);

        SoonServingTasks next(ClusterState after, List<Change> changes) {
            var next = new HashMap<TaskKey, NodeId>();
            var candidates = new HashSet<>(tasks.keySet());
            boolean anyLeaving = false;
            for (var change : changes) {
                if (change instanceof Change.PutTask(var task)) {
                    candidates.add(task.key());
                    anyLeaving |= !(task.serving() instanceof Serving.Pending)
                            && !(task.serving() instanceof Serving.InRotation);
                }
            }
            for (var key : candidates) {
                after.tasks()
                        .get(key)
                        .filter(task -> task.serving() instanceof Serving.Pending pending && pending.entering())
                        .flatMap(Task::node)
                        .ifPresent(node -> next.put(key, node));
            }
            return new SoonServingTasks(next, anyLeaving);
        }
    }

    public boolean closed() {
        return closed;
    }

    @Override
    public void applied(ClusterState before, ClusterState after, Transaction transaction) {
        termStart.applied(after);
        if (UrgentChanges.anyIn(before, after, transaction.changes())) {
            lastUrgent = after.revision();
        }
        if (hasNodeStates) {
            soonServing = soonServing.next(after, transaction.changes());
            var next = containedStates.next(nodeStates, after, transaction.changes());
            publish(
                    after,
                    next,
                    next.map(found -> lastChanges.next(nodeStates, found))
                            .orElseGet(() -> LastChanges.everything(after.revision())));
        } else {
            publish(after, Optional.empty());
        }
    }

    @Override
    public void restored(ClusterState state) {
        soonServing = SoonServingTasks.NONE;
        termStart.restored(state);
        publish(state, loop.inSafeMode() ? Optional.empty() : containedStates.compute(state));
    }

    @Override
    public void leaderStart(long term) {
        leading = true;
        if (!loop.inSafeMode()) {
            quarantines().startLeading();
            if (hasNodeStates) {
                containedStates.reportFailing(state());
                // During a quarantine, reconnecting nodes must get the full state instead of only the changes, because
                // the node states that managers derive for the quarantined workload may differ.
                if (quarantines().workloads().isEmpty() && state().quarantines().isEmpty()) {
                    termStart.termStarted(nodeStates, lastChanges);
                }
            } else {
                // Compute the node states again. The bug may have come from an old log entry that was replayed at
                // startup, and whose cause has since been removed.
                publish(state(), containedStates.compute(state()));
            }
        }
        post(new Message.LeaderStarted(term));
    }

    @Override
    public void leaderStop() {
        leading = false;
        termStart.termEnded();
        rounds.reset();
        quarantines().stopLeading();
        post(new Message.LeaderStopped());
    }

    public void close() {
        closed = true;
        wake();
    }

    /** A follower does not need desired node states, so only a leader that cannot compute them must stop. */
    private void publish(ClusterState state, Optional<DesiredNodeStates> next, LastChanges changes) {
        lastChanges = changes;
        if (!state.nodes().equals(nodeStates.state().nodes())) {
            managers = ManagerAddresses.of(state);
        }
        if (next.isPresent()) {
            nodeStates = next.get();
            hasNodeStates = true;
        } else {
            hasNodeStates = false;
            nodeStates = PartialNodeStates.withoutViews(state);
            containedStates
                    .unattributedBug()
                    .filter(_ -> leading)
                    .ifPresent(bug -> loop.fail(bug.fatal(Activity.PUBLISH)));
        }
        wake();
    }

    private void wake() {
        lock.lock();
        try {
            revisionChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void post(Message message) {
        try {
            loop.post(message);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void publish(ClusterState state, Optional<DesiredNodeStates> next) {
        lastUrgent = state.revision();
        publish(state, next, LastChanges.everything(state.revision()));
    }
}
