package io.stackctl.node.control.exec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.UsageMessage;
import java.util.stream.Collectors;

/** Limits a node's resource usage report to the tasks that the client may see. */
final class VisibleUsage {
    private VisibleUsage() {}

    static ExecOutput of(ExecOutput output, ClusterState visible) {
        if (!output.hasOutput()) {
            return output;
        }
        try {
            var usage = UsageMessage.parseFrom(output.getOutput());
            var tasks = visible.tasks().values().map(task -> task.id().value()).collect(Collectors.toSet());
            var visibleTasks = usage.getTasksList().stream()
                    .filter(task -> tasks.contains(task.getTaskId()))
                    .toList();
            return ExecOutput.newBuilder()
                    .setOutput(usage.toBuilder()
                            .clearTasks()
                            .addAllTasks(visibleTasks)
                            .build()
                            .toByteString())
                    .build();
        } catch (InvalidProtocolBufferException unreadable) {
            return ExecOutput.newBuilder()
                    .setRefused("cannot decode the resource usage that the node reported")
                    .build();
        }
    }
}
