package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.proto.TaskMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A transaction that must not enter the Raft log is detected beforehand. */
class TransactionDryRunTest {
    private static TransactionDryRun rehearse(int format, TaskMessage task) throws DecodeException {
        var state = ClusterState.EMPTY;
        state = state.with(new Change.PutSettings(state.settings().withFormat(format)));
        var put = new Change.PutTask(TaskCodec.fromMessage(task));
        return TransactionDryRun.of(
                state, new Transaction(state.revision(), Instant.EPOCH, "test", List.of(), List.of(put), List.of()));
    }

    @Test
    void aFieldThatNotEveryManagerReadsIsRefusedWithTheRemedy() throws DecodeException {
        int previous = LogFormat.HIGHEST - 1;
        var task = TaskCodec.toMessage(RandomRecords.full(new Random(1)).next(Task.class));
        String field = FieldFormats.newerField(task, previous).orElseThrow();

        assertThat(rehearse(previous, task))
                .isInstanceOfSatisfying(
                        TransactionDryRun.Failed.class,
                        failed -> assertThat(failed.outcome().toString())
                                .contains(field, "upgrade the daemon on all managers first"));
        assertThat(rehearse(previous, FieldFormats.withoutNewerFields(task, previous)))
                .isInstanceOf(TransactionDryRun.Passed.class);
        assertThat(rehearse(LogFormat.HIGHEST, task)).isInstanceOf(TransactionDryRun.Passed.class);
    }

    /** A single manager initializes the cluster, and it can read its own format. */
    @Test
    void aNewClusterBeginsWithTheNewestFormat() {
        var founded = new ClusterSettings(
                        Optional.of(new ClusterId("c1")),
                        LogFormat.HIGHEST,
                        5,
                        List.of(),
                        24,
                        Optional.empty(),
                        Duration.ofSeconds(5),
                        Optional.empty())
                .withDataPathPort(7789);
        var put = new Change.PutSettings(founded);
        var state = ClusterState.EMPTY;

        assertThat(TransactionDryRun.of(
                        state,
                        new Transaction(state.revision(), Instant.EPOCH, "found", List.of(), List.of(put), List.of())))
                .isInstanceOf(TransactionDryRun.Passed.class);
    }
}
