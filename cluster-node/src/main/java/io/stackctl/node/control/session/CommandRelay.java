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
    private boolean inputAsked;
    private boolean outputAsked;
    private boolean inputEnded;
    private boolean over;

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
    public synchronized boolean join(ServerCallStreamObserver<ExecInput> from) {
        if (over || node.isPresent()) {
            return false;
        }
        node = Optional.of(from);
        if (inputEnded) {
            endInput();
        }
        more();
        return true;
    }

    /** Fails the command if the node has not called back. */
    public synchronized void failUnjoined(StatusException why) {
        if (node.isEmpty()) {
            fail(why);
        }
    }

    public synchronized void input(ExecInput input) {
        inputAsked = false;
        // The user may still be typing while the command exits.
        if (!over) {
            node.ifPresent(to -> to.onNext(input));
        }
        more();
    }

    /** Signals the end of the client's input, which may come before the node calls back. */
    public synchronized void endInput() {
        inputEnded = true;
        if (!over) {
            node.ifPresent(to -> to.onNext(ExecInput.newBuilder()
                    .setEnd(ExecEndOfInput.getDefaultInstance())
                    .build()));
        }
    }

    @Override
    public synchronized void output(ExecOutput output) {
        outputAsked = false;
        if (!over) {
            client.onNext(filter.apply(output));
        }
        more();
    }

    /** Requests more messages if either side has become ready. */
    @Override
    public synchronized void more() {
        if (over || node.isEmpty()) {
            return;
        }
        if (!inputAsked && node.get().isReady()) {
            inputAsked = true;
            client.request(1);
        }
        if (!outputAsked && client.isReady()) {
            outputAsked = true;
            node.get().request(1);
        }
    }

    /** Completes both streams after the node's last message. */
    @Override
    public synchronized void complete() {
        if (end()) {
            client.onCompleted();
            node.ifPresent(ServerCallStreamObserver::onCompleted);
        }
    }

    @Override
    public synchronized void fail(StatusException why) {
        if (end()) {
            if (!client.isCancelled()) {
                client.onError(why);
            }
            node.filter(there -> !there.isCancelled())
                    .ifPresent(there -> there.onError(Status.CANCELLED
                            .withDescription("the client disconnected")
                            .asException()));
        }
    }

    private boolean end() {
        boolean first = !over;
        over = true;
        if (first) {
            onEnd.run();
        }
        return first;
    }
}
