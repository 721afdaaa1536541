package io.stackctl.node.control.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages for one iteration of the control loop. The replies to one round of updates arrive in a burst.
 * Splitting it would split each later step of their tasks.
 */
final class MessageBatches {
    interface Source {
        /** Returns null if no message arrives in time. Does not wait unless the timeout is positive. */
        @Nullable
        Message poll(long timeoutNanos) throws InterruptedException;
    }

    private final Source source;
    private final LongSupplier nanos;

    MessageBatches(Source source, LongSupplier nanos) {
        this.source = source;
        this.nanos = nanos;
    }

    /** Returns a mutable list, which is empty without a first message. */
    List<Message> startingWith(@Nullable Message first, int nodes, long nanosUntilTick) throws InterruptedException {
        long startedAt = nanos.getAsLong();
        long maxGap = LoopLimits.BATCH_DELAY_PER_NODE.toNanos() * nodes;
        long maxWait = Math.clamp(nanosUntilTick, maxGap, maxGap * LoopLimits.MAX_BATCH_DELAY_MULTIPLE);
        var batch = new ArrayList<Message>();
        int changing = 0;
        Message message = first;
        while (message != null) {
            batch.add(message);
            changing += mayChangeState(message) ? 1 : 0;
            boolean full =
                    changing == LoopLimits.MAX_MESSAGES_PER_ITERATION || batch.size() == LoopLimits.QUEUE_CAPACITY;
            // Messages after the end of a term, in particular the start of the next term, must not join this batch.
            if (full || message instanceof Message.LeaderStopped) {
                break;
            }
            // A batch with a request never waits, so an interrupt leaves no request unanswered.
            if (!(message instanceof Message.OfNode)) {
                maxWait = 0;
            }
            message = source.poll(Math.min(maxGap, maxWait - (nanos.getAsLong() - startedAt)));
        }
        return batch;
    }

    private static boolean mayChangeState(Message message) {
        return !(message instanceof Message.RevisionApplied || message instanceof Message.UpdateDelayed);
    }
}
