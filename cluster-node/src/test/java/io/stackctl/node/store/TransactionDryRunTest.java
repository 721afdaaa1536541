package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.TransactionCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A transaction that must not enter the Raft log is detected beforehand. */
class TransactionDryRunTest {
    private static TransactionDryRun rehearse(int format, Map<String, String> storage) throws DecodeException {
        var task = TaskCodec.fromMessage(FieldFormats.withoutNewerFields(
                TaskCodec.toMessage(RandomRecords.full(new Random(1)).next(Task.class)), 13));

        var state = ClusterState.EMPTY;
        state = state.with(new Change.PutSettings(state.settings().withFormat(format)));
        var put = new Change.PutTask(task.reporting(task.status().withWrittenStorage(new TreeMap<>(storage))));
        return TransactionDryRun.of(
                state, new Transaction(state.revision(), Instant.EPOCH, "test", List.of(), List.of(put), List.of()));
    }

    @Test
    void aFieldThatNotEveryManagerReadsIsRefusedWithTheRemedy() throws DecodeException {
        assertThat(rehearse(13, Map.of("/data", "v1")))
                .isInstanceOfSatisfying(
                        TransactionDryRun.Failed.class,
                        failed -> assertThat(failed.outcome().toString())
                                .contains("Status.written_storage", "upgrade the daemon on all managers first"));
        assertThat(rehearse(13, Map.of())).isInstanceOf(TransactionDryRun.Passed.class);
        assertThat(rehearse(14, Map.of("/data", "v1"))).isInstanceOf(TransactionDryRun.Passed.class);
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

    @Test
    void format13StoresARefinedSentenceAsItsTextInsteadOfRefusingIt() throws DecodeException {
        var advice = Advice.of("volume a is on node n", "bring it back; or forget it");
        assertThat(storedAdvice(14, advice)).isEqualTo(advice);
        assertThat(storedAdvice(13, advice))
                .isEqualTo(Advice.of("volume a is on node n; bring it back", "or forget it"));
    }

    private static Advice storedAdvice(int format, Advice advice) throws DecodeException {
        var state = ClusterState.EMPTY.with(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(format)));
        var task = TaskCodec.fromMessage(FieldFormats.withoutNewerFields(
                TaskCodec.toMessage(RandomRecords.full(new Random(1)).next(Task.class)), 13));
        var put = new Change.PutTask(task.withWaitReason(new WaitReason.Volume(advice)));
        var passed = (TransactionDryRun.Passed) TransactionDryRun.of(
                state, new Transaction(state.revision(), Instant.EPOCH, "test", List.of(), List.of(put), List.of()));

        assertThat(LogFormat.decode(passed.entry().toArray())).isEqualTo(passed.transaction());
        assertThat(FieldFormats.newerField(TransactionCodec.toMessage(passed.transaction()), format))
                .isEmpty();
        return ((WaitReason.Volume) passed.after()
                        .tasks()
                        .get(task.key())
                        .flatMap(Task::waitReason)
                        .orElseThrow())
                .advice();
    }
}
