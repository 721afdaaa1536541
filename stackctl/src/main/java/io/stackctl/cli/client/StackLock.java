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
     * @param limit how long to wait; zero tries once
     * @param waiting receives the current holder, and each new holder
     * @throws ClusterException with {@link Reason#LOCKED} on timeout
     */
    static StackLock take(
            ControlGrpc.ControlBlockingV2Stub stub,
            LockStacksRequest request,
            Duration limit,
            Consumer<LockHolder> waiting)
            throws ClusterException, InterruptedException {
        var lock = new StackLock(stub, request);
        try {
            lock.await(limit, waiting);
        } catch (ClusterException | InterruptedException | RuntimeException failure) {
            lock.close();
            throw failure;
        }
        Thread.ofPlatform().daemon().name("stack-lock").start(lock::keep);
        return lock;
    }

    /**
     * The token that writes must carry. It stays the same when the lock is requested again, so that a concurrently
     * retried write is not mistaken for another client's.
     */
    String token() {
        return request.getToken();
    }

    private void await(Duration limit, Consumer<LockHolder> waiting) throws ClusterException, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        var retries = new RetryWindow(Limits.RECONNECT);
        Optional<LockHolder> holder = Optional.empty();
        while (!held) {
            // The first response comes immediately, even if the client does not want to wait.
            long left = holder.isEmpty() ? Limits.CALL.toNanos() : Math.max(0, end - System.nanoTime());
            try {
                var reply = call.read(left, TimeUnit.NANOSECONDS);
                if (reply == null) {
                    again(ended(), retries);
                } else if (reply.hasWaitsFor()) {
                    holder = Optional.of(LockHolder.fromMessage(reply.getWaitsFor()));
                    if (limit.isZero()) {
                        throw new ClusterException(Reason.LOCKED, holder.get().toString());
                    }
                    waiting.accept(holder.get());
                } else {
                    held = true;
                }
            } catch (TimeoutException over) {
                throw holder.map(who -> new ClusterException(Reason.LOCKED, who.toString()))
                        .orElseGet(() -> new ClusterException(Reason.TIMEOUT, "the daemon is not responding"));
            } catch (StatusException failure) {
                again(Calls.of(failure), retries);
            }
        }
    }

    /** Requests the lock again whenever the call breaks. If that fails, the lock is given up silently. */
    private void keep() {
        try {
            while (!closed) {
                var broken = listen();
                if (!closed) {
                    again(broken, new RetryWindow(Limits.RECONNECT));
                }
            }
        } catch (ClusterException lost) {
            closed = true;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until the call breaks, and returns the failure. */
    private ClusterException listen() throws InterruptedException {
        try {
            while (call.read() != null) {
                // If another client now holds the lock, the next write reports it.
            }
            return ended();
        } catch (StatusException failure) {
            return Calls.of(failure);
        }
    }

    private void again(ClusterException failure, RetryWindow retries) throws ClusterException, InterruptedException {
        if (failure.reason() != Reason.TRY_AGAIN || !retries.pause()) {
            throw failure;
        }
        call = stub.lockStacks(request);
        if (closed) {
            call.cancel("the lock is no longer needed", null);
        }
    }

    private static ClusterException ended() {
        return new ClusterException(Reason.TRY_AGAIN, "the daemon closed the connection");
    }

    /** Releases the lock. */
    @Override
    public void close() {
        closed = true;
        call.cancel("the lock is no longer needed", null);
    }
}
