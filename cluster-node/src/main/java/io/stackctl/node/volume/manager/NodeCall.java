package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.node.control.session.NodeCallback;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The leader's side of one volume command on a node. Calls block, with backpressure in both directions. */
public final class NodeCall implements NodeCallback, AutoCloseable {
    private final String hostname;
    private final AbortCheck abortCheck;
    private final Runnable onEnd;
    /** One new message is requested for each message that is consumed, which bounds the queue. */
    private final BlockingQueue<ExecOutput> received = new LinkedBlockingQueue<>();
    /** gRPC's observer is not thread-safe, so it is used only under this object's lock. */
    private Optional<ServerCallStreamObserver<ExecInput>> node = Optional.empty();

    private volatile boolean ended;

    NodeCall(String hostname, AbortCheck abortCheck, Runnable onEnd) {
        this.hostname = hostname;
        this.abortCheck = abortCheck;
        this.onEnd = onEnd;
    }

    /** Waits for the node to open the command's stream to the leader. */
    void awaitNode() throws StatusException, InterruptedException {
        awaitReady(VolumeLimits.NODE_TIMEOUT);
    }

    private void awaitReady(Duration timeout) throws StatusException, InterruptedException {
        var deadline = Deadline.after(timeout);
        while (!pollReady()) {
            check(deadline);
        }
    }

    private synchronized boolean pollReady() throws InterruptedException {
        BooleanSupplier ready =
                () -> ended || node.filter(ServerCallStreamObserver::isReady).isPresent();
        if (!ready.getAsBoolean()) {
            TimeUnit.NANOSECONDS.timedWait(this, VolumeLimits.POLL_INTERVAL.toNanos());
        }
        return ready.getAsBoolean();
    }

    public void send(ExecInput.Builder input) throws StatusException, InterruptedException {
        if (!offer(input)) {
            requireRunning();
        }
    }

    /** Returns false if the command has ended. Unlike {@link #send}, it may be called while another thread receives. */
    boolean offer(ExecInput.Builder input) throws StatusException, InterruptedException {
        abortCheck.check();
        awaitReady(VolumeLimits.NODE_STALL_TIMEOUT);
        synchronized (this) {
            if (!ended) {
                node.orElseThrow().onNext(input.build());
                return true;
            }
        }
        return false;
    }

    /** Fails if the command has ended, with the node's refusal if there is one. */
    void requireRunning() throws StatusException, InterruptedException {
        abortCheck.check();
        if (ended) {
            var _ = receive();
            throw connectionLost();
        }
    }

    /** The next message; empty when the node has completed the command. Throws if the node refuses. */
    public Optional<ExecOutput> receive() throws StatusException, InterruptedException {
        var deadline = Deadline.after(VolumeLimits.NODE_STALL_TIMEOUT);
        abortCheck.check();
        while (true) {
            boolean hadEnded = ended;
            var output = received.poll(hadEnded ? 0 : VolumeLimits.POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
            if (output != null) {
                requestNext();
                if (output.hasRefused()) {
                    if (output.getImageMissing()) {
                        throw new ImageMissing(output.getRefused());
                    }
                    String reason = "node " + hostname + ": " + output.getRefused();
                    if (output.getCopyUnusable()) {
                        throw new CopyLost(reason);
                    }
                    throw output.getSyncImpossible()
                            ? new SyncImpossible(reason, output.getTargetFull())
                            : Refusals.refused(reason);
                }
                return output.hasExitCode() ? Optional.empty() : Optional.of(output);
            }
            if (hadEnded) {
                throw connectionLost();
            }
            check(deadline);
        }
    }

    /** Returns the next message. Throws if the command has completed instead. */
    public ExecOutput next() throws StatusException, InterruptedException {
        return receive().orElseThrow(this::connectionLost);
    }

    /** Waits until the node has completed the command. */
    public void finish() throws StatusException, InterruptedException {
        if (receive().isPresent()) {
            throw connectionLost();
        }
    }

    /** Waits until the node has completed the command, and returns the names of the volumes that it reports. */
    List<String> finishWithNames() throws StatusException, InterruptedException {
        var names = new ArrayList<String>();
        for (var output = receive(); output.isPresent(); output = receive()) {
            if (output.get().hasVolume() && names.size() < VolumeLimits.MAX_VOLUMES_PER_NODE) {
                names.add(output.get().getVolume().getName());
            }
        }
        return names;
    }

    private void check(Deadline deadline) throws StatusException, InterruptedException {
        abortCheck.check();
        if (deadline.hasExpired()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("node " + hostname + " did not respond")
                    .asException();
        }
    }

    private StatusException connectionLost() {
        return connectionLost(hostname);
    }

    static StatusException connectionLost(String hostname) {
        return Status.FAILED_PRECONDITION
                .withDescription("lost the connection to node " + hostname)
                .asException();
    }

    private synchronized void requestNext() {
        node.filter(_ -> !ended).ifPresent(stream -> stream.request(1));
    }

    @Override
    public synchronized boolean attach(ServerCallStreamObserver<ExecInput> stream) {
        if (ended || node.isPresent()) {
            return false;
        }
        node = Optional.of(stream);
        stream.request(VolumeLimits.MAX_BUFFERED_MESSAGES);
        notifyAll();
        return true;
    }

    @Override
    public void output(ExecOutput output) {
        received.add(output);
    }

    @Override
    public synchronized void onReady() {
        notifyAll();
    }

    @Override
    public void complete() {
        end(ServerCallStreamObserver::onCompleted);
    }

    @Override
    public void fail(StatusException failure) {
        end(stream -> stream.onError(failure));
    }

    private synchronized void end(Consumer<ServerCallStreamObserver<ExecInput>> closeStream) {
        if (!ended) {
            ended = true;
            onEnd.run();
            node.filter(stream -> !stream.isCancelled()).ifPresent(closeStream);
            notifyAll();
        }
    }

    @Override
    public void close() {
        fail(Status.CANCELLED.withDescription("the operation has ended").asException());
    }
}
