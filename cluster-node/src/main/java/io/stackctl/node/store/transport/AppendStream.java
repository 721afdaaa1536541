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
    private static final Duration DEADLINE_POLL = Duration.ofMillis(100);

    /** Receives the reply or the failure. Must not block. */
    interface Waiter extends BiConsumer<Message, Throwable> {}

    /** {@code sentAt} is a {@link System#nanoTime} value. */
    private record Pending(Waiter waiter, int bytes, long sentAt, Duration limit) {
        boolean late(long now) {
            return now - sentAt >= limit.toNanos();
        }
    }

    private final ClientCall<RaftRequest, RaftReply> call;
    private final ScheduledFuture<?> deadlineChecks;
    private final ReplicationThrottle pace;
    private final Map<Long, Pending> pending = new TreeMap<>();
    private long sent;
    private boolean ended;

    private AppendStream(
            ClientCall<RaftRequest, RaftReply> call, ScheduledExecutorService deadlines, ReplicationThrottle pace) {
        this.call = call;
        this.pace = pace;
        this.deadlineChecks = deadlines.scheduleWithFixedDelay(
                this::checkDeadlines, DEADLINE_POLL.toNanos(), DEADLINE_POLL.toNanos(), TimeUnit.NANOSECONDS);
    }

    static AppendStream open(Channel channel, ScheduledExecutorService deadlines, ReplicationThrottle pace) {
        var options = CallOptions.DEFAULT.withExecutor(Runnable::run);
        var stream = new AppendStream(channel.newCall(RaftGrpc.getAppendMethod(), options), deadlines, pace);
        stream.call.start(stream.new Replies(), new Metadata());
        stream.call.request(Integer.MAX_VALUE);
        return stream;
    }

    /** Returns false if the stream has ended. The request is then not sent, and the waiter is not called. */
    synchronized boolean send(RaftRequest.Builder request, Waiter waiter, Duration limit) {
        if (ended) {
            return false;
        }
        long sequence = ++sent;
        int bytes = request.getBody().size();
        pending.put(sequence, new Pending(waiter, bytes, System.nanoTime(), limit.plus(transfer(bytes))));
        pace.sent(bytes);
        try {
            call.sendMessage(request.setSequence(sequence).build());
        } catch (RuntimeException | Error unsent) {
            if (pending.remove(sequence) != null) {
                pace.settled(bytes);
                throw unsent;
            }
            // The failure ended the stream, and the waiter has already been notified.
        }
        return true;
    }

    /** Returns the transfer time allowed for these bytes, including everything ahead of them on the stream. */
    private Duration transfer(int bytes) {
        long before = pending.values().stream().mapToLong(Pending::bytes).sum();
        return Duration.ofMillis((before + bytes) * 1000 / RaftLimits.SLOWEST_LINK);
    }

    synchronized boolean ended() {
        return ended;
    }

    void close() {
        end("this manager closed the stream", new RemotingException("closed"));
    }

    private void checkDeadlines() {
        firstLate()
                .ifPresent(late -> end(
                        "request timed out",
                        new InvokeTimeoutException("no response within " + late.limit.toMillis() + " ms")));
    }

    private synchronized Optional<Pending> firstLate() {
        long now = System.nanoTime();
        return pending.values().stream().filter(one -> one.late(now)).findFirst();
    }

    private void end(String why, Throwable failure) {
        List<Pending> open;
        synchronized (this) {
            ended = true;
            open = List.copyOf(pending.values());
            pending.clear();
        }
        deadlineChecks.cancel(false);
        call.cancel(why, null);
        for (var one : open) {
            pace.settled(one.bytes);
            one.waiter.accept(null, failure);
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
            pace.settled(completed.bytes);
            try {
                completed.waiter.accept(Call.APPEND_ENTRIES.parseReply(reply.getBody()), null);
            } catch (InvalidProtocolBufferException garbled) {
                completed.waiter.accept(null, garbled);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end("the peer ended the stream", new RemotingException("the stream ended: " + status));
        }
    }
}
