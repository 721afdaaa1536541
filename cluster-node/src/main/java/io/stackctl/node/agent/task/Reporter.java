package io.stackctl.node.agent.task;

import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.limits.AgentLimits;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the latest status of each task and tracks which statuses the managers have not accepted yet. Memory use depends
 * on the number of tasks, not on how often they change. One batch is in flight at a time; later changes go into the
 * next batch.
 */
public final class Reporter {
    private final SortedMap<TaskKey, Status> latest = new TreeMap<>();
    private final SortedSet<TaskKey> unsent = new TreeSet<>();
    private Optional<Batch> inFlight = Optional.empty();
    private long sequence;
    private Runnable listener = () -> {};

    /** Statuses sent together. The manager acknowledges them by sequence number. */
    public record Batch(long sequence, SortedMap<TaskKey, Status> reports) {
        public Batch {
            reports = Collections.unmodifiableSortedMap(reports);
        }
    }

    /** Sets the callback to run, on the reporting task's thread, when there is something new to send. */
    public synchronized void onChange(Runnable callback) {
        listener = callback;
    }

    /** Records a task's current status. */
    void report(TaskKey task, Status status) {
        Runnable callback;
        synchronized (this) {
            if (status.equals(latest.put(task, status))) {
                return;
            }
            unsent.add(task);
            callback = listener;
        }
        callback.run();
    }

    /** Drops a task that the managers have deleted. */
    public synchronized void forget(TaskKey task) {
        latest.remove(task);
        unsent.remove(task);
    }

    /** Returns the next batch; empty if a batch is in flight or nothing has changed. */
    public synchronized Optional<Batch> next() {
        if (inFlight.isPresent() || unsent.isEmpty()) {
            return Optional.empty();
        }
        var reports = new TreeMap<TaskKey, Status>();
        var keys = unsent.iterator();
        while (keys.hasNext() && reports.size() < AgentLimits.MAX_REPORTS_PER_MESSAGE) {
            var key = keys.next();
            Optional.ofNullable(latest.get(key)).ifPresent(status -> reports.put(key, status));
            keys.remove();
        }
        sequence++;
        inFlight = Optional.of(new Batch(sequence, reports));
        return inFlight;
    }

    /** Records that the managers accepted a batch. An acknowledgment of an older batch is ignored. */
    public synchronized void acknowledge(long acceptedSequence) {
        if (inFlight.isPresent() && inFlight.get().sequence() == acceptedSequence) {
            inFlight = Optional.empty();
        }
    }

    /** Marks the tasks of an unacknowledged batch to be sent again with their current statuses. */
    public synchronized void requeue(long lostSequence) {
        if (inFlight.isPresent() && inFlight.get().sequence() == lostSequence) {
            var toResend = new TreeSet<>(inFlight.get().reports().keySet());
            toResend.retainAll(latest.keySet());
            unsent.addAll(toResend);
            inFlight = Optional.empty();
        }
    }

    /** Marks all statuses to be sent again, for example in a new session. */
    public synchronized void resendAll() {
        inFlight = Optional.empty();
        unsent.addAll(latest.keySet());
    }

    /** Returns a copy of all current statuses. */
    public synchronized Map<TaskKey, Status> statuses() {
        return new TreeMap<>(latest);
    }
}
