package io.stackctl.cli.client;

import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.call.RetryWindow;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.LockHolder;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.LockStacksReply;
import io.stackctl.wire.proto.LockStacksRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/*
 * The lock is held as long as the call to the manager stays open. If a leader change breaks the call, a thread requests
 * the lock again at the end of the queue, so another client may get it first.
 */
/** A lock on stacks, held until it is closed or this process exits. */
public final class StackLock implements AutoCloseable {
    private final ControlGrpc.ControlBlockingV2Stub stub;
    private final LockStacksRequest request;
    private volatile boolean written;
    private volatile BlockingClientCall<?, LockStacksReply> call;
    private boolean held;
    private volatile boolean closed;

    private StackLock(ControlGrpc.ControlBlockingV2Stub stub, LockStacksRequest request) {
        this.stub = stub;
        this.request = request;
        this.call = stub.lockStacks(request);
    }

    /**
     * Waits for the lock.
     *
     * @param timeout how long to wait; zero tries once
     * @param onWait receives the current holder, and each new holder
     * @throws ClusterException with {@link Reason#LOCKED} on timeout
     */
    static StackLock acquire(
            ControlGrpc.ControlBlockingV2Stub stub,
            LockStacksRequest request,
            Duration timeout,
            Consumer<LockHolder> onWait)
            throws ClusterException, InterruptedException {
        var lock = new StackLock(stub, request);
        try {
            lock.await(timeout, onWait);
        } catch (ClusterException | InterruptedException | RuntimeException failure) {
            lock.close();
            throw failure;
        }
        Thread.ofPlatform().daemon().name("stack-lock").start(lock::keepAlive);
        return lock;
    }

    /**
     * The token that writes must carry. It stays the same when the lock is requested again, so that a concurrently
     * retried write is not mistaken for another client's.
     */
    String token() {
        return request.getToken();
    }

    /** Tells later leaders that an abort or a rollback may take over. */
    void markWritten() {
        written = true;
    }

    private void await(Duration timeout, Consumer<LockHolder> onWait) throws ClusterException, InterruptedException {
        var deadline = Deadline.after(timeout);
        var retries = new RetryWindow(Limits.RECONNECT_TIMEOUT);
        Optional<LockHolder> holder = Optional.empty();
        while (!held) {
            // The manager sends its first response immediately, so wait for it even if the lock timeout is zero.
            long remaining = holder.isEmpty() ? Limits.CALL_TIMEOUT.toNanos() : deadline.remainingNanos();
            try {
                var reply = call.read(remaining, TimeUnit.NANOSECONDS);
                if (reply == null) {
                    reconnect(connectionClosed(), retries);
                } else if (reply.hasWaitsFor()) {
                    holder = Optional.of(LockHolder.fromMessage(reply.getWaitsFor()));
                    if (timeout.isZero()) {
                        throw new ClusterException(Reason.LOCKED, holder.get().toString());
                    }
                    onWait.accept(holder.get());
                } else {
                    held = true;
                }
            } catch (TimeoutException timedOut) {
                throw holder.map(current -> new ClusterException(Reason.LOCKED, current.toString()))
                        .orElseGet(() -> new ClusterException(Reason.TIMEOUT, "the daemon is not responding"));
            } catch (StatusException failure) {
                reconnect(Calls.toClusterException(failure), retries);
            }
        }
    }

    /** Requests the lock again whenever the call breaks. If that fails, the lock is given up silently. */
    private void keepAlive() {
        try {
            while (!closed) {
                var failure = awaitFailure();
                if (!closed) {
                    reconnect(failure, new RetryWindow(Limits.RECONNECT_TIMEOUT));
                }
            }
        } catch (ClusterException lost) {
            closed = true;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until the call breaks, and returns the failure. */
    private ClusterException awaitFailure() throws InterruptedException {
        try {
            while (call.read() != null) {
                // Ignore replies. If another client now holds the lock, this client's next write fails and reports
                // that.
            }
            return connectionClosed();
        } catch (StatusException failure) {
            return Calls.toClusterException(failure);
        }
    }

    private void reconnect(ClusterException failure, RetryWindow retries)
            throws ClusterException, InterruptedException {
        if (failure.reason() != Reason.TRY_AGAIN || !retries.sleepBeforeRetry()) {
            throw failure;
        }
        call = stub.lockStacks(request.toBuilder().setAwaitsRollout(written).build());
        if (closed) {
            call.cancel("the lock is no longer needed", null);
        }
    }

    private static ClusterException connectionClosed() {
        return new ClusterException(Reason.TRY_AGAIN, "the daemon closed the connection");
    }

    /** Releases the lock. */
    @Override
    public void close() {
        closed = true;
        call.cancel("the lock is no longer needed", null);
    }
}
