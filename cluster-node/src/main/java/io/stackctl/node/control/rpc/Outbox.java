package io.stackctl.node.control.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/*
 * gRPC's observer is not thread-safe, and it buffers without limit when the receiver is slow. The lock addresses both:
 * only one thread sends at a time, and none sends while the transport is full.
 */
/** The thread-safe sending side of a stream, with backpressure from the receiver. */
public final class Outbox<M> {
    private final ServerCallStreamObserver<M> observer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ready = lock.newCondition();
    private final Runnable onCancel;
    private boolean closed;

    /**
     * Must be constructed in the RPC method. That method must then return, because gRPC reports neither cancellation
     * nor readiness until it does.
     */
    public Outbox(ServerCallStreamObserver<M> observer) {
        this(observer, () -> {});
    }

    /** Like the constructor above. {@code onCancel} runs when the client disconnects. */
    public Outbox(ServerCallStreamObserver<M> observer, Runnable onCancel) {
        this.observer = observer;
        this.onCancel = onCancel;
        observer.setOnReadyHandler(this::signal);
        observer.setOnCancelHandler(this::handleCancel);
    }

    /**
     * Sends a message once the receiver is ready.
     *
     * @return false if the stream has ended, or the receiver was not ready within {@code timeout}
     */
    public boolean send(M message, Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        lock.lockInterruptibly();
        try {
            while (!closed && !observer.isReady()) {
                if (deadline.hasExpired()) {
                    return false;
                }
                var _ = ready.awaitNanos(Math.min(deadline.remainingNanos(), TimeUnit.SECONDS.toNanos(10)));
            }
            if (closed) {
                return false;
            }
            observer.onNext(message);
            return true;
        } finally {
            lock.unlock();
        }
    }

    public boolean isClosed() {
        lock.lock();
        try {
            return closed;
        } finally {
            lock.unlock();
        }
    }

    /** Ends the stream. Does nothing if it has already ended. */
    public void complete() {
        close(null);
    }

    public void fail(Throwable cause) {
        close(cause);
    }

    private void close(@org.jspecify.annotations.Nullable Throwable cause) {
        lock.lock();
        try {
            if (!closed && !observer.isCancelled()) {
                if (cause == null) {
                    observer.onCompleted();
                } else {
                    observer.onError(cause);
                }
            }
            closed = true;
            ready.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void handleCancel() {
        lock.lock();
        try {
            closed = true;
            ready.signalAll();
        } finally {
            lock.unlock();
        }
        onCancel.run();
    }

    private void signal() {
        lock.lock();
        try {
            ready.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
