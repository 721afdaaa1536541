package io.stackctl.cli.client;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Channel;
import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.TaskId;
import io.stackctl.wire.proto.AttachMessage;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.UsageMessage;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Operations on the containers of tasks, on any node. */
public final class ContainerClient {
    private final Channel channel;

    ContainerClient(Channel channel) {
        this.channel = channel;
    }

    private RemoteCommand begin(ExecStart.Builder start) throws ClusterException, InterruptedException {
        return new RemoteCommand(CommandsGrpc.newBlockingV2Stub(channel), start.build());
    }

    /** Runs a command in a task's container. */
    public RemoteCommand exec(RemoteCommand.Request request) throws ClusterException, InterruptedException {
        return new RemoteCommand(CommandsGrpc.newBlockingV2Stub(channel), request);
    }

    /** Attaches to the container's main process. {@code size} is the terminal size, if the container has a TTY. */
    public RemoteCommand attach(String task, boolean input, Optional<Size> size)
            throws ClusterException, InterruptedException {
        var start =
                ExecStart.newBuilder().setTaskId(task).setInput(input).setAttach(AttachMessage.getDefaultInstance());
        size.ifPresent(terminalSize -> start.setSize(RemoteCommand.message(terminalSize)));
        return begin(start);
    }

    /** Returns the main process of a one-off task that waits for its client. */
    public RemoteRun run(String task, Optional<Size> size) {
        return new RemoteRun(channel, task, size);
    }

    /** Opens a TCP connection to a port of the container. */
    public RemoteCommand connect(String task, int port) throws ClusterException, InterruptedException {
        return begin(ExecStart.newBuilder().setTaskId(task).setPort(port));
    }

    /** The type of file at a path. */
    public enum FileKind {
        NOTHING,
        FILE,
        DIRECTORY
    }

    public FileKind fileKind(String task, String path) throws ClusterException, InterruptedException {
        try (var remote = begin(ExecStart.newBuilder().setTaskId(task).setStatPath(path))) {
            var text = new ByteArrayOutputStream();
            while (remote.next() instanceof Output.Text(var _, var bytes)) {
                text.writeBytes(bytes.toArray());
            }
            return switch (text.toString(StandardCharsets.UTF_8)) {
                case "file" -> FileKind.FILE;
                case "folder" -> FileKind.DIRECTORY;
                default -> FileKind.NOTHING;
            };
        }
    }

    /** Streams a tar archive of the path out of the container. */
    public RemoteCommand download(String task, String path) throws ClusterException, InterruptedException {
        return begin(ExecStart.newBuilder().setTaskId(task).setTake(path));
    }

    /** Extracts a tar archive into a directory of the container. */
    public RemoteCommand upload(String task, String directory) throws ClusterException, InterruptedException {
        return begin(ExecStart.newBuilder().setTaskId(task).setPut(directory));
    }

    /** Streams the resource usage of a node's tasks. */
    public RemoteCommand watchUsage(String node) throws ClusterException, InterruptedException {
        return begin(ExecStart.newBuilder().setWatch(node));
    }

    /**
     * The resource usage of a node's tasks.
     *
     * @param timestampNanos the time of the measurement, by the node's clock
     */
    public record Usage(long timestampNanos, Map<TaskId, TaskUsage> tasks) {}

    /**
     * The resource usage of one task. {@code cpuNanos} is CPU time in nanoseconds since the task started; the other
     * values are bytes.
     */
    public record TaskUsage(long cpuNanos, long memory, long memoryLimit) {}

    /** Decodes one chunk of the output of {@link #watchUsage}. */
    public static Usage usage(Output.Text output) throws ClusterException {
        try {
            var message = UsageMessage.parseFrom(output.bytes().toArray());
            var tasks = new TreeMap<TaskId, TaskUsage>();
            for (var task : message.getTasksList()) {
                tasks.put(
                        new TaskId(task.getTaskId()),
                        new TaskUsage(task.getProcessor(), task.getMemory(), task.getLimit()));
            }
            return new Usage(message.getNanos(), tasks);
        } catch (InvalidProtocolBufferException unreadable) {
            throw new ClusterException(
                    ClusterException.Reason.OTHER, "cannot decode the resource usage that a node reported");
        }
    }
}
