package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Transaction;
import io.stackctl.node.control.containment.Activity;
import io.stackctl.node.control.containment.ContainedPictures;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.store.Store;
import io.stackctl.view.Comparisons;
import io.stackctl.view.PartialPictures;
import io.stackctl.view.Pictures;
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
 * The lock guards nothing but the waiting: the pictures are one immutable value behind a volatile field. A reader that
 * is slow misses revisions, never the last one; it compares what it told with what is, so nothing is lost by that.
 */
/**
 * Carries what was decided to whoever follows: keeps the pictures of all nodes up to date with each transaction, and
 * wakes those that wait for a newer revision.
 */
public final class Publisher implements Store.Listener {
    private final ControlLoop loop;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition moved = lock.newCondition();
    private volatile Pictures pictures = Pictures.of(ClusterState.EMPTY);
    private final Comparisons comparisons = new LatestComparisons();
    private volatile Entering entering = Entering.NONE;
    private volatile boolean closed;
    private final ContainedPictures derived;

    /** False while {@link #pictures} holds only the state: in safe mode, or after a bug that belongs to no service. */
    private volatile boolean assigning;

    /** Used only by the store's thread. */
    private boolean leading;

    public Publisher(ControlLoop loop) {
        this.loop = loop;
        this.derived = new ContainedPictures(loop.quarantines());
        this.assigning = !loop.inSafeMode();
    }

    /** Whether {@link #pictures} may be sent to nodes. Check this after reading them. */
    public boolean assigning() {
        return assigning;
    }

    public Quarantines quarantines() {
        return loop.quarantines();
    }

    /** The newest state with all that is derived from it. */
    public Pictures pictures() {
        return pictures;
    }

    /** For those who tell nodes what changed between two pictures. */
    public Comparisons comparisons() {
        return comparisons;
    }

    public ClusterState state() {
        return pictures.state();
    }

    /**
     * Waits until there is a revision after {@code seen}, or the time is over, or the publisher closes.
     *
     * @return the newest pictures, whichever it was
     */
    public Pictures after(Revision seen, Duration limit) throws InterruptedException {
        long left = limit.toNanos();
        lock.lockInterruptibly();
        try {
            while (!closed && left > 0 && pictures.state().revision().compareTo(seen) <= 0) {
                left = moved.awaitNanos(Math.min(left, TimeUnit.MINUTES.toNanos(1)));
            }
        } finally {
            lock.unlock();
        }
        return pictures;
    }

    /**
     * Whether that node had better hear of the newest revision a little later. Clients are led to a new task only when its own node takes them: the
     * sooner that node knows, the sooner all others have something to do.
     */
    public boolean givesWay(NodeId node) {
        var now = entering;
        return !now.urgent() && !now.tasks().isEmpty() && !now.tasks().containsValue(node);
    }

    /**
     * Tasks that are about to take clients.
     *
     * @param tasks with their nodes
     * @param urgent the newest revision takes others away, which every node has to know at once
     */
    private record Entering(Map<TaskKey, NodeId> tasks, boolean urgent) {
        static final Entering NONE = new Entering(Map.of(), false);

        Entering next(ClusterState after, List<Change> changes) {
            var next = new HashMap<TaskKey, NodeId>();
            var candidates = new HashSet<>(tasks.keySet());
            boolean away = false;
            for (var change : changes) {
                if (change instanceof Change.PutTask(var task)) {
                    candidates.add(task.key());
                    away |= !(task.serving() instanceof Serving.Pending) && !(task.serving() instanceof Serving.In);
                }
            }
            for (var key : candidates) {
                after.tasks()
                        .get(key)
                        .filter(task -> task.serving() instanceof Serving.Pending pending && pending.entering())
                        .flatMap(Task::node)
                        .ifPresent(node -> next.put(key, node));
            }
            return new Entering(next, away);
        }
    }

    public boolean closed() {
        return closed;
    }

    @Override
    public void applied(ClusterState before, ClusterState after, Transaction transaction) {
        if (assigning) {
            entering = entering.next(after, transaction.changes());
            publish(after, derived.next(pictures, after, transaction.changes()));
        } else {
            publish(after, Optional.empty());
        }
    }

    @Override
    public void restored(ClusterState state) {
        entering = Entering.NONE;
        publish(state, loop.inSafeMode() ? Optional.empty() : derived.of(state));
    }

    @Override
    public void leaderStart(long term) {
        leading = true;
        if (!loop.inSafeMode()) {
            quarantines().startLeading();
            if (assigning) {
                derived.reportFailing(state());
            } else {
                // The cause may have been removed since: a manager replays old entries when it starts.
                publish(state(), derived.of(state()));
            }
        }
        hand(new Message.LeaderStarted(term));
    }

    @Override
    public void leaderStop() {
        leading = false;
        quarantines().stopLeading();
        hand(new Message.LeaderStopped());
    }

    public void close() {
        closed = true;
        wake();
    }

    /** A follower needs no pictures, so only a leader that has none must stop. */
    private void publish(ClusterState state, Optional<Pictures> next) {
        if (next.isPresent()) {
            pictures = next.get();
            assigning = true;
        } else {
            assigning = false;
            pictures = PartialPictures.withoutViews(state);
            derived.generalBug().filter(_ -> leading).ifPresent(bug -> loop.fail(bug.fatal(Activity.PUBLISH)));
        }
        wake();
    }

    private void wake() {
        lock.lock();
        try {
            moved.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void hand(Message message) {
        try {
            loop.tell(message);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
