package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.grpc.Status;
import io.stackctl.cluster.Birth;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.RolloutCause.TaskFailed.Action;
import io.stackctl.fixtures.RandomRecords;
import io.stackctl.wire.proto.ChangesMessage;
import io.stackctl.wire.proto.ProblemKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The sentences here are those that 1.0.0 stores and reads. They must not change while it can be in a cluster. */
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
                arguments("2 tasks failed to start: a\nb", new RolloutCause.TasksNotStarted(2, Optional.of("a\nb"))),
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
    void aRolloutCauseSurvivesFormat8AsItsSentence(String sentence, RolloutCause cause) throws Exception {
        assertThat(cause.text()).isEqualTo(sentence);
        assertThat(cause.isRequested()).isEqualTo(sentence.endsWith(" on request"));
        assertThat(cause.failedTask().isPresent()).isEqualTo(sentence.contains(DUE_TO));
        for (Progress progress : List.of(
                new Progress.Rolling(
                        Progress.Direction.BACK, Instant.EPOCH, records.next(Birth.class), Optional.of(cause), 1),
                new Progress.Paused(Progress.Direction.FORWARD, cause, Instant.EPOCH),
                new Progress.RolledBack(cause, Instant.EPOCH))) {
            List<Change> changes =
                    List.of(new Change.PutService(serviceOfFormat8().with(progress)));
            byte[] stored = ChangeCodec.toBytes(changes, 8);
            assertThat(FieldFormats.newerField(ChangesMessage.parseFrom(stored), 8))
                    .isEmpty();
            assertThat(ChangeCodec.fromBytes(stored)).isEqualTo(changes);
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
                        new RevisionOrigin.AutomaticRollback(Optional.of("t1"))),
                arguments(
                        "revision 2 failed: service job was removed; revision 1 was left unchanged",
                        true,
                        new RevisionOrigin.AutomaticRollback(Optional.empty())),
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
                .setOrigin(StackCodec.originToMessage(new RevisionOrigin.Requested()));
        if (!restores) {
            stored.clearRestores();
        }
        assertThat(StackCodec.fromMessage(stored.build()).origin()).isEqualTo(new RevisionOrigin.Requested());

        StackRevision migrated = StackCodec.fromMessage(FieldFormats.withoutNewerReasons(stored.build(), 8));
        assertThat(migrated.origin()).isEqualTo(origin);
        assertThat(StackCodec.fromMessage(StackCodec.toMessage(migrated))).isEqualTo(migrated);
    }

    @ParameterizedTest
    @CsvSource({"9,", "12,", "13, exit 3"})
    void theFailureOfARollbacksTaskIsDroppedBelowFormat13(int format, String kept) throws DecodeException {
        var origin = new RevisionOrigin.AutomaticRollback(Optional.of("t1"), Optional.of("exit 3"));
        var stored = StackCodec.toMessage(records.next(StackRevision.class)).toBuilder()
                .setOrigin(StackCodec.originToMessage(origin))
                .build();

        StackRevision read = StackCodec.fromMessage(FieldFormats.withoutNewerReasons(stored, format));

        assertThat(read.origin())
                .isEqualTo(new RevisionOrigin.AutomaticRollback(Optional.of("t1"), Optional.ofNullable(kept)));
    }

    @ParameterizedTest
    @CsvSource({
        "FAILED_PRECONDITION, update out of sequence: service web was changed, PROBLEM_KIND_OUT_OF_SEQUENCE",
        "ALREADY_EXISTS, network with name front already exists, PROBLEM_KIND_NETWORK_EXISTS",
        "ALREADY_EXISTS, service web already exists, PROBLEM_KIND_SERVICE_EXISTS",
        "NOT_FOUND, service web not found, PROBLEM_KIND_UNSPECIFIED",
        "PERMISSION_DENIED, Permission denied: node n1 is not a manager, PROBLEM_KIND_CALLER_NOT_A_MANAGER"
    })
    void anErrorsDescriptionDecidesItsKindOnlyWithoutATrailer(Status.Code code, String description, ProblemKind kind) {
        Status status = code.toStatus().withDescription(description);
        assertThat(ProblemTrailer.kind(status.asRuntimeException())).isEqualTo(kind);
        assertThat(ProblemTrailer.kind(status.asRuntimeException(ProblemTrailer.of(ProblemKind.PROBLEM_KIND_LOCKED))))
                .isEqualTo(ProblemKind.PROBLEM_KIND_LOCKED);
    }

    private Service serviceOfFormat8() throws DecodeException {
        return ServiceCodec.fromMessage(
                FieldFormats.withoutNewerFields(ServiceCodec.toMessage(records.next(Service.class)), 8));
    }
}
