package io.stackctl.cli.client;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.client.call.RetryWindow;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.retry.ResendQueue;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** The main process of a one-off task. If the connection breaks, a new one continues both directions where they stopped. */
public final class RemoteRun implements RemoteProcess, AutoCloseable {
    private final Channel channel;
    private final ExecStart start;
    private final ResendQueue<ExecInput> inputs = new ResendQueue<>();
    private volatile Optional<Connection> connection = Optional.empty();
    private volatile boolean cancelled;
    private volatile long outputsConsumed;
    private long outputsReceived;

    private record Connection(RemoteCommand call, Thread sender, Thread acknowledger, Semaphore acknowledgmentDue) {
        void close() {
            sender.interrupt();
            acknowledger.interrupt();
            call.cancel();
        }
    }

    RemoteRun(Channel channel, String task, Optional<Size> size) {
        this.channel = channel;
        var message = ExecStart.newBuilder().setTaskId(task);
        size.ifPresent(terminal -> message.setSize(RemoteCommand.message(terminal)));
        this.start = message.build();
    }

    /** Attaches, and waits until the node has started the container. */
    public void awaitStart() throws ClusterException, InterruptedException {
        var _ = RemoteCommand.decode(receive());
    }

    @Override
    public Output next() throws ClusterException, InterruptedException {
        while (true) {
            ExecOutput message = receive();
            if (message.hasInputConsumed()) {
                inputs.acknowledge(message.getInputConsumed());
            }
            Optional<Output> output = RemoteCommand.decode(message);
            if (output.isPresent()) {
                return output.get();
            }
        }
    }

    private ExecOutput receive() throws ClusterException, InterruptedException {
        Optional<RetryWindow> outage = Optional.empty();
        while (true) {
            try {
                Connection current = connect();
                if (outputsReceived % ResendQueue.ACKNOWLEDGMENT_INTERVAL == 0) {
                    outputsConsumed = outputsReceived;
                    current.acknowledgmentDue().release();
                }
                ExecOutput message = current.call().receive();
                if (!message.equals(ExecOutput.getDefaultInstance())) {
                    outputsReceived++;
                    return message;
                }
                outage = Optional.empty();
            } catch (ClusterException failure) {
                connection.ifPresent(Connection::close);
                connection = Optional.empty();
                RetryWindow retries = outage.orElseGet(() -> new RetryWindow(Limits.RUN_RECONNECT_TIMEOUT));
                outage = Optional.of(retries);
                if (cancelled || !isConnectionFailure(failure) || !retries.sleepBeforeRetry()) {
                    throw failure;
                }
            }
        }
    }

    private static boolean isConnectionFailure(ClusterException failure) {
        return failure.reason() == ClusterException.Reason.TRY_AGAIN
                || failure.reason() == ClusterException.Reason.OTHER;
    }

    private Connection connect() throws ClusterException, InterruptedException {
        if (connection.isEmpty()) {
            var resume = start.toBuilder();
            resume.getRunBuilder().setOutputReceived(outputsReceived);
            var call = new RemoteCommand(CommandsGrpc.newBlockingV2Stub(channel), resume.build());
            var due = new Semaphore(0);
            connection = Optional.of(new Connection(
                    call,
                    Thread.ofPlatform().daemon().name("run-input").start(() -> sendInput(call)),
                    Thread.ofPlatform().daemon().name("run-acknowledgments").start(() -> acknowledgeOutput(call, due)),
                    due));
        }
        if (cancelled) {
            throw new ClusterException(ClusterException.Reason.OTHER, "cancelled by the client");
        }
        return connection.orElseThrow();
    }

    /** The reading thread must not send: gRPC blocks sending on a lost connection until the buffered output is read. */
    private void acknowledgeOutput(RemoteCommand call, Semaphore due) {
        try {
            do {
                due.acquire();
            } while (call.send(
                    ExecInput.newBuilder().setOutputReceived(outputsConsumed).build()));
        } catch (ClusterException | InterruptedException _) {
            // The thread that reads the output reconnects.
        }
    }

    private void sendInput(RemoteCommand call) {
        try {
            for (var next = inputs.awaitAfter(0);
                    next.isPresent();
                    next = inputs.awaitAfter(next.get().number())) {
                if (!call.send(next.get().message().toBuilder()
                        .setSequence(next.get().number())
                        .build())) {
                    return;
                }
            }
        } catch (ClusterException | InterruptedException _) {
            // The thread that reads the output reconnects.
        }
    }

    @Override
    public boolean write(byte[] bytes, int offset, int length) throws InterruptedException {
        return inputs.add(ExecInput.newBuilder()
                .setInput(ByteString.copyFrom(bytes, offset, length))
                .build());
    }

    @Override
    public void endInput() throws InterruptedException {
        inputs.add(ExecInput.newBuilder()
                .setEnd(ExecEndOfInput.getDefaultInstance())
                .build());
    }

    @Override
    public void resize(Size size) throws InterruptedException {
        inputs.add(ExecInput.newBuilder().setSize(RemoteCommand.message(size)).build());
    }

    /** Sends a signal, such as {@code INT}, even if the process does not read its input. */
    public void signal(String name) {
        inputs.addUrgent(ExecInput.newBuilder().setSignal(name).build());
    }

    @Override
    public void cancel() {
        cancelled = true;
        inputs.close();
        connection.ifPresent(Connection::close);
    }

    @Override
    public void close() {
        cancel();
    }
}
