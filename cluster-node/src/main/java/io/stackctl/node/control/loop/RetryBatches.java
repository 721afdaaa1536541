package io.stackctl.node.control.loop;

import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the messages of a control loop iteration whose transaction was rejected, split into smaller batches in their
 * original order, to be retried before anything else. Repeated halving isolates the message that the Raft log rejects,
 * and all other messages are processed.
 */
final class RetryBatches {
    private final Deque<List<Message>> batches = new ArrayDeque<>();

    boolean isEmpty() {
        return batches.isEmpty();
    }

    List<Message> next() {
        return batches.removeFirst();
    }

    /** Queues a message that must wait for the earlier ones. */
    void addLast(Message message) {
        batches.addLast(List.of(message));
    }

    /** Requeues the messages unsplit, to be retried without the leader's own changes from the same iteration. */
    void requeue(List<Message> messages) {
        batches.addFirst(messages);
    }

    /**
     * Splits a rejected batch in half and requeues both halves.
     *
     * @return the message, if the batch cannot be split further; otherwise empty
     */
    Optional<Message> split(List<Message> messages) {
        if (messages.size() > 1) {
            int half = messages.size() / 2;
            batches.addFirst(messages.subList(half, messages.size()));
            batches.addFirst(messages.subList(0, half));
            return Optional.empty();
        }
        if (messages.getFirst() instanceof Message.StatusesReported reported
                && reported.statuses().size() > 1) {
            split(reported);
            return Optional.empty();
        }
        return Optional.of(messages.getFirst());
    }

    /** Splits a status report. The node receives its acknowledgment when the second half is committed. */
    private void split(Message.StatusesReported reported) {
        var first = new TreeMap<TaskKey, Status>();
        var second = new TreeMap<TaskKey, Status>();
        SortedMap<TaskKey, Status> statuses = reported.statuses();
        statuses.forEach((key, status) -> (first.size() < statuses.size() / 2 ? first : second).put(key, status));
        batches.addFirst(List.of(new Message.StatusesReported(reported.node(), second, reported.onProcessed())));
        batches.addFirst(List.of(new Message.StatusesReported(reported.node(), first, () -> {})));
    }

    /** Removes and returns all remaining messages, at the end of a term. */
    List<Message> drain() {
        var remaining = new ArrayList<Message>();
        batches.forEach(remaining::addAll);
        batches.clear();
        return remaining;
    }
}
