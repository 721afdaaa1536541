package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftReply;
import io.stackctl.wire.proto.RaftRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/*
 * Replies are handled on the event loop, because Raft's callbacks only pass them to its own threads. Deadlines are
 * polled, because a timer per request would wake a thread for every write.
 */
/**
 * An ordered stream of log entries to one peer. It ends when the peer or the network closes it, or when a request times
 * out, because later requests would time out too. All pending requests then fail.
 */
final class AppendStream {
    private static final Duration DEADLINE_POLL_INTERVAL = Duration.ofMillis(100);

    /** Receives the reply or the failure. Must not block. */
    interface ReplyCallback extends BiConsumer<Message, Throwable> {}

    private record Pending(ReplyCallback waiter, int bytes, Duration timeout, Deadline deadline) {}

    private final ClientCall<RaftRequest, RaftReply> call;
    private final ScheduledFuture<?> deadlineChecks;
    private final ReplicationThrottle throttle;
    private final Map<Long, Pending> pending = new TreeMap<>();
    private long lastSequence;
    private boolean ended;

    private AppendStream(
            ClientCall<RaftRequest, RaftReply> call, ScheduledExecutorService deadlines, ReplicationThrottle throttle) {
        this.call = call;
        this.throttle = throttle;
        this.deadlineChecks = deadlines.scheduleWithFixedDelay(
                this::checkDeadlines,
                DEADLINE_POLL_INTERVAL.toNanos(),
                DEADLINE_POLL_INTERVAL.toNanos(),
                TimeUnit.NANOSECONDS);
    }

    static AppendStream open(Channel channel, ScheduledExecutorService deadlines, ReplicationThrottle throttle) {
        var options = CallOptions.DEFAULT.withExecutor(Runnable::run);
        var stream = new AppendStream(channel.newCall(RaftGrpc.getAppendMethod(), options), deadlines, throttle);
        stream.call.start(stream.new Replies(), new Metadata());
        stream.call.request(Integer.MAX_VALUE);
        return stream;
    }

    /** Returns false if the stream has ended. The request is then not sent, and the waiter is not called. */
    synchronized boolean send(RaftRequest.Builder request, ReplyCallback waiter, Duration timeout) {
        if (ended) {
            return false;
        }
        long sequence = ++lastSequence;
        int bytes = request.getBody().size();
        Duration limit = timeout.plus(transferTime(bytes));
        pending.put(sequence, new Pending(waiter, bytes, limit, Deadline.after(limit)));
        throttle.sent(bytes);
        try {
            call.sendMessage(request.setSequence(sequence).build());
        } catch (RuntimeException | Error unsent) {
            if (pending.remove(sequence) != null) {
                throttle.completed(bytes);
                throw unsent;
            }
            // The failure ended the stream, and the waiter has already been notified.
        }
        return true;
    }

    /** Returns the transfer time allowed for these bytes, including everything ahead of them on the stream. */
    private Duration transferTime(int bytes) {
        long queuedBytes = pending.values().stream().mapToLong(Pending::bytes).sum();
        return Duration.ofMillis((queuedBytes + bytes) * 1000 / RaftLimits.MIN_BYTES_PER_SECOND);
    }

    synchronized boolean hasEnded() {
        return ended;
    }

    void close() {
        end("this manager closed the stream", new RemotingException("closed"));
    }

    private void checkDeadlines() {
        firstOverdue()
                .ifPresent(overdue -> end(
                        "request timed out",
                        new InvokeTimeoutException("no response within " + overdue.timeout.toMillis() + " ms")));
    }

    private synchronized Optional<Pending> firstOverdue() {
        return pending.values().stream()
                .filter(request -> request.deadline().hasExpired())
                .findFirst();
    }

    private void end(String reason, Throwable failure) {
        List<Pending> outstanding;
        synchronized (this) {
            ended = true;
            outstanding = List.copyOf(pending.values());
            pending.clear();
        }
        deadlineChecks.cancel(false);
        call.cancel(reason, null);
        for (var request : outstanding) {
            throttle.completed(request.bytes);
            request.waiter.accept(null, failure);
        }
    }

    private final class Replies extends ClientCall.Listener<RaftReply> {
        @Override
        public void onMessage(RaftReply reply) {
            Pending completed;
            synchronized (AppendStream.this) {
                completed = pending.remove(reply.getSequence());
            }
            if (completed == null) {
                return;
            }
            throttle.completed(completed.bytes);
            try {
                completed.waiter.accept(Call.APPEND_ENTRIES.parseReply(reply.getBody()), null);
            } catch (InvalidProtocolBufferException malformed) {
                completed.waiter.accept(null, malformed);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end("the peer ended the stream", new RemotingException("the stream ended: " + status));
        }
    }
}
