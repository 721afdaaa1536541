package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.TransactionCodec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the typed facts of a task as the managers store them. */
class TaskReasonFormatsTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final WaitReason STORAGE = new WaitReason.Storage("volume data", "db");
    private static final Status UNHEALTHY = status(new TaskError.Unhealthy("503"));

    private final Task assigned = RandomRecords.full(new Random(1))
            .next(Task.class)
            .reporting(Status.of(Phase.NEW, Instant.EPOCH, "created"))
            .on(NODE, Instant.EPOCH);

    @Test
    void everyManagerReadsTheSameFacts() throws DecodeException {
        Task task = stored();

        assertThat(decoded(task)).isEqualTo(task);
        assertThat(task.waitReason()).contains(STORAGE);
        assertThat(task.status().unhealthy()).isTrue();
        assertThat(task.status().activity().isProcessStarted()).isTrue();
    }

    @Test
    void aForeignWriterIsNotTakenFromALookalike() throws DecodeException {
        var writer = new ForeignWriter("shop-db-1", "shop_data");
        var lookalike = TaskWarning.other(writer.warning().text());
        Status status = UNHEALTHY.withTypedWarnings(List.of(TaskWarning.other("no swap limit"), writer.warning()));

        TaskWarning stored = decoded(report(assigned, status).orElseThrow())
                .status()
                .typedWarnings()
                .getLast();

        assertThat(stored.kind()).isEqualTo(TaskWarning.Kind.FOREIGN_WRITER);
        assertThat(stored).isEqualTo(writer.warning());
        assertThat(lookalike.writer()).isEmpty();
    }

    @Test
    void anIgnoredFailureStaysMarked() throws DecodeException {
        Task failed = assigned.reporting(Status.of(Phase.FAILED, Instant.EPOCH, "failed"));

        assertThat(IgnoredFailures.isMarked(decoded(IgnoredFailures.marked(failed))))
                .isTrue();
        assertThat(IgnoredFailures.isMarked(decoded(failed))).isFalse();
    }

    @Test
    void theOutputOfAFailedCheckIsStoredOnceAndDoesNotCountAsProgress() {
        Task starting = report(assigned, UNHEALTHY).orElseThrow();
        Status failing = UNHEALTHY
                .withPhase(Phase.STARTING, Instant.EPOCH.plusSeconds(9), UNHEALTHY.activity())
                .withHealth(HealthResults.of(Optional.of("refused"), false));

        Task stored = starting.applyStatusReport(failing).orElseThrow();

        assertThat(stored.status().health().failedCheck()).contains("refused");
        assertThat(stored.status().at()).isEqualTo(starting.status().at());
        assertThat(stored.applyStatusReport(failing)).isEmpty();
    }

    @Test
    void repeatingAFactRewritesNothing() throws DecodeException {
        Task task = stored();

        assertThat(task.withWaitReason(STORAGE)).isSameAs(task);
        assertThat(report(task, UNHEALTHY)).isEmpty();
        assertThat(report(task, status(new TaskError.Other("unhealthy: 503")))).isEmpty();
    }

    @Test
    void anEngineErrorThatResemblesAFailedHealthCheckIsNotOne() throws DecodeException {
        Task task = report(assigned, status(new TaskError.Other("unhealthy storage driver")))
                .orElseThrow();

        assertThat(decoded(task).status().unhealthy()).isFalse();
    }

    @Test
    void aLongErrorIsTruncatedAndKeepsItsType() {
        Status tooLong = status(new TaskError.CannotStop("x".repeat(Limits.MESSAGE_LENGTH)));

        Status stored = report(assigned, tooLong).orElseThrow().status();

        assertThat(stored.typedError()).containsInstanceOf(TaskError.CannotStop.class);
        assertThat(stored.error().orElseThrow()).hasSize(Limits.MESSAGE_LENGTH);
    }

    /** An unhealthy, waiting task as the managers decode it from the log. */
    private Task stored() throws DecodeException {
        Change put =
                new Change.PutTask(report(assigned, UNHEALTHY).orElseThrow().withWaitReason(STORAGE));
        var transaction = new Transaction(
                ClusterState.EMPTY.revision(), Instant.EPOCH, "test", List.of(), List.of(put), List.of());
        var decoded = TransactionCodec.fromMessage(TransactionCodec.toMessage(transaction));
        return ((Change.PutTask) decoded.changes().getFirst()).task();
    }

    private static Task decoded(Task task) throws DecodeException {
        return TaskCodec.fromMessage(TaskCodec.toMessage(task));
    }

    /** Returns the task that the leader writes, if any. */
    private static Optional<Task> report(Task task, Status status) {
        ClusterState state = ClusterState.EMPTY.with(new Change.PutTask(task));

        return StatusReports.changes(state, NODE, new TreeMap<>(Map.of(task.key(), status)), Instant.EPOCH).stream()
                .map(change -> ((Change.PutTask) change).task())
                .findFirst();
    }

    private static Status status(TaskError error) {
        return new Status(
                Phase.STARTING,
                Instant.EPOCH,
                TaskActivity.PROCESS_STARTED,
                Optional.of(error),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                false,
                List.of(TaskWarning.other("no memory controller")),
                new TreeMap<>());
    }
}
