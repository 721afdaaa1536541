package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.Message;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.RolloutCause.TaskFailed.Action;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.proto.PhaseMessage;
import io.stackctl.wire.proto.StatusMessage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The sentences here are those that 1.0.0 stored. Every later version must decode them. */
class LegacyReasonsTest {
    private static final String DUE_TO = " due to failure or early termination of task t1";

    private final RandomRecords records = RandomRecords.full(new Random(1));

    static Stream<Arguments> causes() {
        var paused = new RolloutCause.TaskFailed(Action.PAUSE_UPDATE, "t1");
        var rolledBack = new RolloutCause.TaskFailed(Action.ROLL_BACK_UPDATE, "t1");
        return Stream.of(
                arguments("update paused" + DUE_TO, paused),
                arguments("update rolled back" + DUE_TO, rolledBack),
                arguments("rollback paused" + DUE_TO, new RolloutCause.TaskFailed(Action.PAUSE_ROLLBACK, "t1")),
                arguments("1 task failed to start", new RolloutCause.TasksNotStarted(1, Optional.empty())),
                arguments(
                        "2 tasks failed to start: a\nb",
                        new RolloutCause.TasksNotStarted(2, Optional.of(new TaskError.Other("a\nb")))),
                arguments("held back by db", new RolloutCause.DependencyFailed("db")),
                arguments(
                        "update paused because another service of the release failed",
                        new RolloutCause.OtherServiceFailed()),
                arguments(
                        "update paused" + DUE_TO + "; cannot roll back: a; b; cannot roll back: c",
                        new RolloutCause.RollbackRefused(paused, List.of("a; b", "c"))),
                arguments("1 of 4 tasks have the new version, as requested", new RolloutCause.CanaryReady(1, 4)),
                arguments("update paused on request", new RolloutCause.Interrupted(false, false, Optional.empty())),
                arguments(
                        "rollback paused because the service was stopped; reason for the rollback: update rolled back"
                                + DUE_TO,
                        new RolloutCause.Interrupted(true, true, Optional.of(rolledBack))),
                arguments("rolled back on request", new RolloutCause.RollbackRequested(Optional.empty())),
                arguments("rolled back to revision 3 on request", new RolloutCause.RollbackRequested(Optional.of(3L))),
                arguments("rolled back to revision 3: revision 4 failed", new RolloutCause.ReleaseFailed(3, 4)),
                arguments("rolled back to revision 3", new RolloutCause.ReleaseCanceled(3)),
                arguments("2 tasks do not come up", new RolloutCause.Unrecognized("2 tasks do not come up", false)));
    }

    @ParameterizedTest
    @MethodSource("causes")
    void aRolloutCauseOfFormat8IsDecodedFromItsSentence(String sentence, RolloutCause cause) throws Exception {
        assertThat(cause.text()).isEqualTo(sentence);
        assertThat(cause.isRequested()).isEqualTo(sentence.endsWith(" on request"));
        assertThat(cause.failedTask().isPresent()).isEqualTo(sentence.contains(DUE_TO));
        for (Progress progress : List.of(
                new Progress.Rolling(
                        Progress.Direction.BACK,
                        Instant.EPOCH,
                        records.next(CreationOrder.class),
                        Optional.of(cause),
                        1),
                new Progress.Paused(Progress.Direction.FORWARD, cause, Instant.EPOCH),
                new Progress.RolledBack(cause, Instant.EPOCH))) {
            Service service = records.next(Service.class).with(progress);
            assertThat(ServiceCodec.fromMessage(without(ServiceCodec.toMessage(service), "cause"))
                            .progress())
                    .isEqualTo(progress);
        }
    }

    @Test
    void everyKindOfCauseHasASentence() {
        assertThat(causes().<Class<?>>map(row -> row.get()[1].getClass()))
                .contains(RolloutCause.class.getPermittedSubclasses());
    }

    static Stream<Arguments> origins() {
        return Stream.of(
                arguments(
                        "revision 2 failed: service web: update rolled back" + DUE_TO + "; rolled back to revision 1",
                        true,
                        new RevisionOrigin.AutomaticRollback(
                                Optional.of("t1"),
                                Optional.empty(),
                                Optional.of("web"),
                                Optional.of(new RolloutCause.TaskFailed(Action.ROLL_BACK_UPDATE, "t1")),
                                "")),
                arguments(
                        "revision 2 failed: service job was removed; revision 1 was left unchanged",
                        true,
                        RevisionOrigin.AutomaticRollback.unexplained("service job was removed")),
                arguments("revision 2 failed QA", false, new RevisionOrigin.Requested()),
                arguments("bad release", true, new RevisionOrigin.Requested()),
                arguments("service update shop_web during revision 2", false, new RevisionOrigin.ManualChange()),
                arguments("docker stack deploy", false, new RevisionOrigin.DockerApi()),
                arguments("imported from a Docker swarm", false, new RevisionOrigin.Imported()));
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aMessageDecidesTheOriginOnlyBeforeFormat9(String message, boolean restores, RevisionOrigin origin)
            throws DecodeException {
        var stored = StackCodec.toMessage(records.next(StackRevision.class)).toBuilder()
                .setNumber(3)
                .setMessage(message)
                .setOrigin(StackCodec.originToMessage(new RevisionOrigin.Requested(), message));
        if (!restores) {
            stored.clearRestores();
        }
        assertThat(StackCodec.fromMessage(stored.build()).origin()).isEqualTo(new RevisionOrigin.Requested());

        StackRevision migrated = StackCodec.fromMessage(stored.clearOrigin().build());
        assertThat(migrated.origin()).isEqualTo(origin);
        assertThat(StackCodec.fromMessage(StackCodec.toMessage(migrated))).isEqualTo(migrated);
    }

    @Test
    void aTaskOfFormat8IsDecodedFromItsSentences() throws DecodeException {
        var writer = new ForeignWriter("backup", "data");
        var reason = new WaitReason.Storage("volume data", "db");
        var message = TaskCodec.toMessage(records.next(Task.class)).toBuilder()
                .clearWaitReason()
                .setWaiting(reason.text());
        message.setStatus(StatusMessage.newBuilder()
                .setPhase(PhaseMessage.PHASE_STARTING)
                .setAt(Scalars.toMessage(Instant.EPOCH))
                .setMessage("starting")
                .setError("unhealthy: 503")
                .addWarnings(writer.warning().text()));

        Task task = TaskCodec.fromMessage(message.build());

        assertThat(task.waitReason()).contains(reason);
        assertThat(task.status().typedError()).contains(new TaskError.Unhealthy("503"));
        assertThat(task.status().activity().isProcessStarted()).isTrue();
        assertThat(task.status().typedWarnings().getFirst().writer()).contains(writer);
    }

    /** Clears the fields with the name at any depth, except within lists. */
    @SuppressWarnings("unchecked") // A message's builder builds a message of the same type.
    private static <M extends Message> M without(M message, String name) {
        Message.Builder builder = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (field.getName().equals(name)) {
                builder.clearField(field);
            } else if (value instanceof Message child) {
                builder.setField(field, without(child, name));
            }
        });
        return (M) builder.build();
    }
}
