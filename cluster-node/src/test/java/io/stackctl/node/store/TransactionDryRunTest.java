package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Lag;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.spec.Immutable;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.NodeCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A transaction that must not enter the Raft log is detected beforehand. */
class TransactionDryRunTest {
    private final Task task = ofFormatOne(RandomRecords.full(new Random(1)).next(Task.class));

    private static Task ofFormatOne(Task task) {
        return new Task(
                task.key(),
                task.version(),
                task.slot(),
                task.node(),
                task.desired(),
                task.status()
                        .untyped()
                        .withAnonymousVolumes(Immutable.emptyMap())
                        .withWrittenStorage(Immutable.emptyMap()),
                Serving.PENDING,
                task.creationOrder(),
                task.createdAt(),
                task.after(),
                task.notBefore(),
                task.attempts(),
                task.addresses(),
                task.waiting());
    }

    private TransactionDryRun rehearse(int format, List<String> warnings) {
        var state = ClusterState.EMPTY;
        state = state.with(new Change.PutSettings(state.settings().withFormat(format)));
        var put = new Change.PutTask(task.reporting(task.status().warning(warnings)));
        return TransactionDryRun.of(
                state, new Transaction(state.revision(), Instant.EPOCH, "test", List.of(), List.of(put), List.of()));
    }

    @Test
    void aFieldThatNotEveryManagerReadsIsRefusedWithTheRemedy() {
        assertThat(rehearse(1, List.of("no memory controller")))
                .isInstanceOfSatisfying(
                        TransactionDryRun.Failed.class,
                        failed -> assertThat(failed.outcome().toString())
                                .contains("Status.warnings", "upgrade the daemon on all managers first"));
        assertThat(rehearse(1, List.of())).isInstanceOf(TransactionDryRun.Passed.class);
        assertThat(rehearse(2, List.of("no memory controller"))).isInstanceOf(TransactionDryRun.Passed.class);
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
    void theLeaderAppliesATypedReasonOnlyIfTheFollowersCanReadIt() throws DecodeException {
        assertThat(storedSyncState(8, Lag.AWAITED.message())).isEqualTo(SyncState.AWAITED);
        assertThat(storedSyncState(8, "reworded")).isEqualTo(SyncState.IN_SYNC);
        assertThat(storedSyncState(9, "reworded")).isEqualTo(SyncState.AWAITED);
    }

    private static SyncState storedSyncState(int format, String message) throws DecodeException {
        var state = ClusterState.EMPTY.with(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(format)));
        var status = new Node.NodeStatus(Node.State.READY, message, "", Optional.empty(), SyncState.AWAITED);
        var released = FieldFormats.withoutNewerFields(
                NodeCodec.toMessage(RandomRecords.full(new Random(1)).next(Node.class)), 13);
        var node = NodeCodec.fromMessage(released).with(status, Instant.EPOCH);
        var passed = (TransactionDryRun.Passed) TransactionDryRun.of(
                state,
                new Transaction(
                        state.revision(),
                        Instant.EPOCH,
                        "test",
                        List.of(),
                        List.of(new Change.PutNode(node)),
                        List.of()));
        assertThat(state.apply(LogFormat.decode(passed.entry().toArray()))).isEqualTo(new Applied.Ok(passed.after()));
        return passed.after().nodes().get(node.id()).orElseThrow().status().sync();
    }
}
