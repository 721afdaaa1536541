package io.stackctl.node.control.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.TaskUsageMessage;
import io.stackctl.wire.proto.UsageMessage;
import java.util.Random;
import org.junit.jupiter.api.Test;

class VisibleUsageTest {
    @Test
    void aReportKeepsOnlyTheVisibleTasks() throws Exception {
        var task = RandomRecords.full(new Random(1)).next(Task.class);
        var own = UsageMessage.newBuilder()
                .setNanos(7)
                .addTasks(TaskUsageMessage.newBuilder().setTaskId(task.id().value()))
                .build();
        var all = own.toBuilder()
                .addTasks(TaskUsageMessage.newBuilder().setTaskId("other"))
                .build();

        var shown = VisibleUsage.of(
                ExecOutput.newBuilder().setOutput(all.toByteString()).build(),
                ClusterState.EMPTY.with(new Change.PutTask(task)));

        assertThat(UsageMessage.parseFrom(shown.getOutput())).isEqualTo(own);
    }
}
