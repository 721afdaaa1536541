package io.stackctl.node.control.volume;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.node.control.session.CommandRelay;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A command stream to a node whose client is this manager itself. Calls block, with backpressure in both directions. */
final class NodeCall implements AutoCloseable {
    private final String hostname;
    private final Guard guard;
    private final CommandRelay relay;

    /** Bounded by {@link Client#isReady}. */
    private final BlockingQueue<ExecOutput> received = new LinkedBlockingQueue<>();

    private final Semaphore requested = new Semaphore(0);
    private volatile boolean over;

    NodeCall(String hostname, Guard guard, Runnable onEnd) {
        this.hostname = hostname;
        this.guard = guard;
        this.relay = new CommandRelay(new Client(), onEnd);
    }

    CommandRelay relay() {
        return relay;
    }

    /** Waits for the node to call back, which the relay signals by requesting the first input. */
    void awaitNode() throws StatusException, InterruptedException {
        long end = System.nanoTime() + VolumeLimits.NODE_WAIT.toNanos();
        while (!over && received.isEmpty() && !awaitRequest()) {
            check(end);
        }
    }

    private boolean awaitRequest() throws InterruptedException {
        boolean granted = requested.tryAcquire(VolumeLimits.POLL.toNanos(), TimeUnit.NANOSECONDS);
        if (granted) {
            requested.release();
        }
        return granted;
    }

    void send(ExecInput.Builder input) throws StatusException, InterruptedException {
        long end = System.nanoTime() + VolumeLimits.NODE_STALL.toNanos();
        guard.check();
        while (!requested.tryAcquire(VolumeLimits.POLL.toNanos(), TimeUnit.NANOSECONDS)) {
            if (over) {
                // Throws the node's refusal, if there is one.
                var _ = receive();
                throw lost();
            }
            check(end);
        }
        relay.input(input.build());
    }

    /** The next message; empty when the node has completed the order. Throws if the node refuses. */
    Optional<ExecOutput> receive() throws StatusException, InterruptedException {
        long end = System.nanoTime() + VolumeLimits.NODE_STALL.toNanos();
        guard.check();
        while (true) {
            boolean last = over;
            var output = received.poll(last ? 0 : VolumeLimits.POLL.toNanos(), TimeUnit.NANOSECONDS);
            if (output != null) {
                relay.more();
                if (output.hasRefused()) {
                    throw Status.FAILED_PRECONDITION
                            .withDescription("node " + hostname + ": " + output.getRefused())
                            .asException();
                }
                return output.hasExitCode() ? Optional.empty() : Optional.of(output);
            }
            if (last) {
                throw lost();
            }
            check(end);
        }
    }

    /** The next message of an order that is not complete yet. */
    ExecOutput next() throws StatusException, InterruptedException {
        return receive().orElseThrow(this::lost);
    }

    /** Waits until the node has completed the order. */
    void finish() throws StatusException, InterruptedException {
        if (receive().isPresent()) {
            throw lost();
        }
    }

    private void check(long end) throws StatusException {
        guard.check();
        if (System.nanoTime() - end > 0) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("node " + hostname + " did not respond")
                    .asException();
        }
    }

    private StatusException lost() {
        return lost(hostname);
    }

    static StatusException lost(String hostname) {
        return Status.FAILED_PRECONDITION
                .withDescription("lost the connection to node " + hostname)
                .asException();
    }

    @Override
    public void close() {
        relay.fail(Status.CANCELLED.asException());
    }

    /** What the relay sees in place of a client's call. */
    private final class Client extends ServerCallStreamObserver<ExecOutput> {
        @Override
        public boolean isReady() {
            return received.size() < VolumeLimits.BUFFERED;
        }

        @Override
        public void request(int count) {
            requested.release(count);
        }

        @Override
        public void onNext(ExecOutput output) {
            received.add(output);
        }

        @Override
        public void onError(Throwable cause) {
            over = true;
        }

        @Override
        public void onCompleted() {
            over = true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setCompression(String compression) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setMessageCompression(boolean enable) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void disableAutoInboundFlowControl() {
            throw new UnsupportedOperationException();
        }
    }
}
