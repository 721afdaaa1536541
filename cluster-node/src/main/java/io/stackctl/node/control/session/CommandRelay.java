package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Connects the client's stream to the node's stream for one command. The next message is requested from one side only
 * when the other side is ready, so nothing is buffered here. gRPC's observers are not thread-safe, so the lock guards
 * both.
 */
public final class CommandRelay implements NodeCallback {
    private final ServerCallStreamObserver<ExecOutput> client;
    private final Runnable onEnd;
    private Optional<ServerCallStreamObserver<ExecInput>> node = Optional.empty();
    private UnaryOperator<ExecOutput> filter = UnaryOperator.identity();
    private boolean inputRequested;
    private boolean outputRequested;
    private boolean inputEnded;
    private boolean ended;

    /** Creates the relay. {@code onEnd} runs once, when either side ends the command. */
    public CommandRelay(ServerCallStreamObserver<ExecOutput> client, Runnable onEnd) {
        this.client = client;
        this.onEnd = onEnd;
    }

    /** Sets a function that rewrites each message before the client gets it. */
    public synchronized void filterOutput(UnaryOperator<ExecOutput> rewrite) {
        filter = rewrite;
    }

    @Override
    public synchronized boolean attach(ServerCallStreamObserver<ExecInput> stream) {
        if (ended || node.isPresent()) {
            return false;
        }
        node = Optional.of(stream);
        if (inputEnded) {
            endInput();
        }
        onReady();
        return true;
    }

    /** Fails the command if the node has not opened its stream. */
    public synchronized void failIfUnattached(StatusException failure) {
        if (node.isEmpty()) {
            fail(failure);
        }
    }

    public synchronized void input(ExecInput input) {
        inputRequested = false;
        // The user may still be typing while the command exits.
        if (!ended) {
            node.ifPresent(stream -> stream.onNext(input));
        }
        onReady();
    }

    /** Signals the end of the client's input, which may come before the node opens its stream. */
    public synchronized void endInput() {
        inputEnded = true;
        if (!ended) {
            node.ifPresent(stream -> stream.onNext(ExecInput.newBuilder()
                    .setEnd(ExecEndOfInput.getDefaultInstance())
                    .build()));
        }
    }

    @Override
    public synchronized void output(ExecOutput output) {
        outputRequested = false;
        if (!ended) {
            client.onNext(filter.apply(output));
        }
        onReady();
    }

    /** Requests more messages if either side has become ready. */
    @Override
    public synchronized void onReady() {
        if (ended || node.isEmpty()) {
            return;
        }
        if (!inputRequested && node.get().isReady()) {
            inputRequested = true;
            client.request(1);
        }
        if (!outputRequested && client.isReady()) {
            outputRequested = true;
            node.get().request(1);
        }
    }

    /** Completes both streams after the node's last message. */
    @Override
    public synchronized void complete() {
        if (markEnded()) {
            client.onCompleted();
            node.ifPresent(ServerCallStreamObserver::onCompleted);
        }
    }

    @Override
    public synchronized void fail(StatusException failure) {
        if (markEnded()) {
            if (!client.isCancelled()) {
                client.onError(failure);
            }
            node.filter(stream -> !stream.isCancelled())
                    .ifPresent(stream -> stream.onError(Status.CANCELLED
                            .withDescription("the client disconnected")
                            .asException()));
        }
    }

    private boolean markEnded() {
        boolean first = !ended;
        ended = true;
        if (first) {
            onEnd.run();
        }
        return first;
    }
}
