package io.stackctl.wire;

import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.wire.proto.RolloutCauseMessage;

/** Converts the causes of rollout states to and from messages. */
final class RolloutCauseCodec {
    private static final EnumTable<RolloutCause.TaskFailed.Action, RolloutCauseMessage.Action> ACTION =
            EnumTable.of(RolloutCause.TaskFailed.Action.class, RolloutCauseMessage.Action.class, "ACTION_");

    private RolloutCauseCodec() {}

    static RolloutCauseMessage toMessage(RolloutCause cause) {
        var message = RolloutCauseMessage.newBuilder();
        switch (cause) {
            case RolloutCause.TaskFailed(var action, var task) ->
                message.getTaskFailedBuilder()
                        .setAction(ACTION.toMessage(action))
                        .setTask(task);
            case RolloutCause.TasksNotStarted(int count, var error) -> {
                var part = message.getTasksNotStartedBuilder().setCount(count);
                error.map(TaskError::text).ifPresent(part::setError);
                error.filter(found -> !found.equals(LegacyTaskText.error(found.text())))
                        .map(TaskReasonCodec::toMessage)
                        .ifPresent(part::setTypedError);
            }
            case RolloutCause.DependencyFailed(var description) -> message.setDependencyFailed(description);
            case RolloutCause.OtherServiceFailed() -> message.setOtherServiceFailed(true);
            case RolloutCause.RollbackRefused(var failure, var refusals) ->
                message.getRollbackRefusedBuilder()
                        .setFailure(toMessage(failure))
                        .addAllRefusals(refusals);
            case RolloutCause.CanaryReady(int updated, int total) ->
                message.getCanaryReadyBuilder().setUpdated(updated).setTotal(total);
            case RolloutCause.Interrupted(boolean duringRollback, boolean stopped, var rollbackCause) -> {
                var part = message.getInterruptedBuilder()
                        .setDuringRollback(duringRollback)
                        .setServiceStopped(stopped);
                rollbackCause.map(RolloutCauseCodec::toMessage).ifPresent(part::setRollbackCause);
            }
            case RolloutCause.RollbackRequested(var restored) -> {
                var part = message.getRollbackRequestedBuilder();
                restored.ifPresent(part::setRestoredRevision);
            }
            case RolloutCause.ReleaseFailed(long restored, long failed) ->
                message.getReleaseFailedBuilder().setRestoredRevision(restored).setFailedRevision(failed);
            case RolloutCause.ReleaseCanceled(long restored) -> message.setReleaseCanceled(restored);
            case RolloutCause.Unrecognized(var text, boolean requested) ->
                message.getUnrecognizedBuilder().setText(text).setRequested(requested);
        }
        return message.build();
    }

    static RolloutCause read(RolloutCauseMessage message) throws DecodeException {
        return switch (message.getCauseCase()) {
            case TASK_FAILED -> {
                var part = message.getTaskFailed();
                yield new RolloutCause.TaskFailed(ACTION.fromMessage(part.getAction()), part.getTask());
            }
            case TASKS_NOT_STARTED -> {
                var part = message.getTasksNotStarted();
                yield new RolloutCause.TasksNotStarted(
                        part.getCount(),
                        Decoding.when(
                                part.hasError(),
                                part.getError(),
                                text -> TaskReasonCodec.readError(text, part.getTypedError())));
            }
            case ROLLBACK_REFUSED -> {
                var part = message.getRollbackRefused();
                yield new RolloutCause.RollbackRefused(read(part.getFailure()), part.getRefusalsList());
            }
            case CANARY_READY -> {
                var part = message.getCanaryReady();
                yield new RolloutCause.CanaryReady(part.getUpdated(), part.getTotal());
            }
            case INTERRUPTED -> {
                var part = message.getInterrupted();
                yield new RolloutCause.Interrupted(
                        part.getDuringRollback(),
                        part.getServiceStopped(),
                        Decoding.when(part.hasRollbackCause(), part.getRollbackCause(), RolloutCauseCodec::read));
            }
            case ROLLBACK_REQUESTED -> {
                var part = message.getRollbackRequested();
                yield new RolloutCause.RollbackRequested(
                        Decoding.when(part.hasRestoredRevision(), part.getRestoredRevision()));
            }
            case RELEASE_FAILED -> {
                var part = message.getReleaseFailed();
                yield new RolloutCause.ReleaseFailed(part.getRestoredRevision(), part.getFailedRevision());
            }
            case UNRECOGNIZED -> {
                var part = message.getUnrecognized();
                yield new RolloutCause.Unrecognized(part.getText(), part.getRequested());
            }
            case DEPENDENCY_FAILED -> new RolloutCause.DependencyFailed(message.getDependencyFailed());
            case OTHER_SERVICE_FAILED -> new RolloutCause.OtherServiceFailed();
            case RELEASE_CANCELED -> new RolloutCause.ReleaseCanceled(message.getReleaseCanceled());
            case CAUSE_NOT_SET -> throw DecodeException.fromNewerVersion("a rollout cause of an unknown kind");
        };
    }
}
