package io.stackctl.cli.client;

import com.google.protobuf.ByteString;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Bytes;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.TerminalSizeMessage;
import java.util.List;
import java.util.Optional;

/**
 * A command or other operation running in a task's container. One thread reads its output; other threads may write its
 * input.
 */
public final class RemoteCommand implements RemoteProcess, AutoCloseable {
    private final BlockingClientCall<ExecInput, ExecOutput> call;
    private volatile boolean cancelled;

    /**
     * The command to run.
     *
     * @param user empty for the container's default user; an empty {@code directory} also selects the default
     * @param size the size of its TTY; empty for no TTY
     * @param input whether stdin is kept open; otherwise the command reads end of file
     */
    public record Request(
            String taskId,
            List<String> command,
            List<String> environment,
            String user,
            String directory,
            Optional<Size> size,
            boolean input,
            boolean privileged) {
        public Request {
            command = List.copyOf(command);
            environment = List.copyOf(environment);
        }
    }

    /** The size of a terminal. */
    public record Size(int rows, int columns) {}

    /** The command's output, in order. The exit code comes last. */
    public sealed interface Output {
        record Text(boolean stderr, Bytes bytes) implements Output {}

        record Exited(int code) implements Output {}
    }

    RemoteCommand(CommandsGrpc.CommandsBlockingV2Stub stub, Request request)
            throws ClusterException, InterruptedException {
        this(stub, start(request));
    }

    RemoteCommand(CommandsGrpc.CommandsBlockingV2Stub stub, ExecStart start)
            throws ClusterException, InterruptedException {
        this.call = stub.exec();
        var _ = send(ExecInput.newBuilder().setStart(start).build());
    }

    private static ExecStart start(Request request) {
        var start = ExecStart.newBuilder()
                .setTaskId(request.taskId())
                .addAllCommand(request.command())
                .addAllEnvironment(request.environment())
                .setUser(request.user())
                .setDirectory(request.directory())
                .setInput(request.input())
                .setPrivileged(request.privileged());
        request.size().ifPresent(size -> start.setSize(message(size)));
        return start.build();
    }

    static TerminalSizeMessage message(Size size) {
        return TerminalSizeMessage.newBuilder()
                .setRows(size.rows())
                .setColumns(size.columns())
                .build();
    }

    @Override
    public Output next() throws ClusterException, InterruptedException {
        while (true) {
            Optional<Output> output = decode(receive());
            if (output.isPresent()) {
                return output.get();
            }
        }
    }

    ExecOutput receive() throws ClusterException, InterruptedException {
        try {
            return Optional.ofNullable(call.read())
                    .orElseThrow(() -> new ClusterException(
                            ClusterException.Reason.OTHER, "the connection closed before the command exited"));
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        }
    }

    /** Empty for a message that carries no output. */
    static Optional<Output> decode(ExecOutput output) throws ClusterException {
        return switch (output.getKindCase()) {
            case OUTPUT ->
                Optional.of(new Output.Text(false, Bytes.of(output.getOutput().toByteArray())));
            case ERROR_OUTPUT ->
                Optional.of(
                        new Output.Text(true, Bytes.of(output.getErrorOutput().toByteArray())));
            case EXIT_CODE -> Optional.of(new Output.Exited(output.getExitCode()));
            case REFUSED -> throw new ClusterException(ClusterException.Reason.REFUSED, output.getRefused());
            case REQUEST_ID, VOLUME, DIGEST, COPIED, BACKUP, INPUT_CONSUMED, KIND_NOT_SET -> Optional.empty();
        };
    }

    @Override
    public boolean write(byte[] bytes, int offset, int length) throws ClusterException, InterruptedException {
        return send(ExecInput.newBuilder()
                .setInput(ByteString.copyFrom(bytes, offset, length))
                .build());
    }

    @Override
    public void endInput() throws ClusterException, InterruptedException {
        var _ = send(ExecInput.newBuilder()
                .setEnd(ExecEndOfInput.getDefaultInstance())
                .build());
    }

    @Override
    public void resize(Size size) throws ClusterException, InterruptedException {
        var _ = send(ExecInput.newBuilder().setSize(message(size)).build());
    }

    synchronized boolean send(ExecInput input) throws ClusterException, InterruptedException {
        try {
            return call.write(input);
        } catch (IllegalStateException closed) {
            if (cancelled) {
                return false;
            }
            throw closed;
        } catch (StatusException failure) {
            throw Calls.toClusterException(failure);
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
        call.cancel("cancelled by the client", null);
    }

    @Override
    public void close() {
        cancel();
    }
}
