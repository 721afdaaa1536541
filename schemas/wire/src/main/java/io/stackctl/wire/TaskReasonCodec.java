package io.stackctl.wire;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.wire.proto.StatusMessage;
import io.stackctl.wire.proto.TaskErrorMessage;
import io.stackctl.wire.proto.TaskMessage;
import io.stackctl.wire.proto.WaitReasonMessage;

/** Converts a task's wait reason and error to and from the fields that accompany their text since log format 9. */
final class TaskReasonCodec {
    private TaskReasonCodec() {}

    static void write(WaitReason reason, TaskMessage.Builder task) {
        task.setWaiting(reason.text());
        var message = WaitReasonMessage.newBuilder();
        switch (reason) {
            case WaitReason.Other _ -> {
                return;
            }
            case WaitReason.RestartDelay _ -> message.setRestartDelay(true);
            case WaitReason.Unschedulable(var explanation) -> message.setUnschedulable(explanation);
            case WaitReason.Network(var explanation) -> message.setNetwork(explanation);
            case WaitReason.Volume(var advice, boolean inProgress) -> {
                message.setVolume(advice.text()).setVolumeInProgress(inProgress);
                AdviceCodec.VOLUME_WAIT.problemLength(advice).ifPresent(message::setProblemLength);
            }
            case WaitReason.Restore(var volume, var advice) -> {
                message.getRestoreBuilder().setVolume(volume).setExplanation(advice.text());
                AdviceCodec.VOLUME_WAIT.problemLength(advice).ifPresent(message::setProblemLength);
            }
            case WaitReason.Dependency(var service, var condition) ->
                message.setDependency(WaitReasonMessage.Dependency.newBuilder()
                        .setService(service)
                        .setCondition(SpecCodec.CONDITION.toMessage(condition)));
            case WaitReason.Storage(var storage, var writer) ->
                message.setStorage(WaitReasonMessage.Storage.newBuilder()
                        .setStorage(storage)
                        .setWriter(writer));
            case WaitReason.NamespaceOwner(var service) -> message.setNamespaceOwner(service);
            case WaitReason.NodeDown _ -> message.setNodeDown(true);
            case WaitReason.LeaseHolder(var holder, var node, boolean unstoppable) ->
                message.setLeaseHolder(WaitReasonMessage.LeaseHolder.newBuilder()
                        .setTask(holder)
                        .setNode(node)
                        .setUnstoppable(unstoppable));
        }
        task.setWaitReason(message);
    }

    static WaitReason readWaitReason(TaskMessage task) throws DecodeException {
        WaitReasonMessage message = task.getWaitReason();
        return switch (message.getReasonCase()) {
            case REASON_NOT_SET -> LegacyTaskText.waitReason(task.getWaiting());
            case RESTART_DELAY -> new WaitReason.RestartDelay();
            case UNSCHEDULABLE -> new WaitReason.Unschedulable(message.getUnschedulable());
            case NETWORK -> new WaitReason.Network(message.getNetwork());
            case VOLUME -> new WaitReason.Volume(advice(message.getVolume(), message), message.getVolumeInProgress());
            case RESTORE ->
                new WaitReason.Restore(
                        message.getRestore().getVolume(),
                        advice(message.getRestore().getExplanation(), message));
            case DEPENDENCY ->
                new WaitReason.Dependency(
                        message.getDependency().getService(),
                        SpecCodec.CONDITION.fromMessage(message.getDependency().getCondition()));
            case STORAGE ->
                new WaitReason.Storage(
                        message.getStorage().getStorage(), message.getStorage().getWriter());
            case NAMESPACE_OWNER -> new WaitReason.NamespaceOwner(message.getNamespaceOwner());
            case NODE_DOWN -> new WaitReason.NodeDown();
            case LEASE_HOLDER ->
                new WaitReason.LeaseHolder(
                        message.getLeaseHolder().getTask(),
                        message.getLeaseHolder().getNode(),
                        message.getLeaseHolder().getUnstoppable());
        };
    }

    private static Advice advice(String text, WaitReasonMessage message) {
        return AdviceCodec.VOLUME_WAIT.read(text, message.hasProblemLength(), message.getProblemLength());
    }

    static void write(TaskError error, StatusMessage.Builder status) {
        status.setError(error.text()).setTypedError(toMessage(error));
    }

    /** The type that accompanies the error's text. */
    static TaskErrorMessage toMessage(TaskError error) {
        var message = TaskErrorMessage.newBuilder();
        switch (error) {
            case TaskError.MissingVolume(var advice) -> {
                message.setMissingVolume(true);
                AdviceCodec.VOLUME_WAIT.problemLength(advice).ifPresent(message::setProblemLength);
            }
            case TaskError.CannotStop _ -> message.setCannotStop(true);
            case TaskError.Unhealthy _ -> message.setUnhealthy(true);
            case TaskError.StoppedUnhealthy stopped -> message.setStoppedUnhealthy(stopped.exitCode());
            case TaskError.Exited exited -> message.setExited(exited.exitCode());
            case TaskError.Stopped _ -> message.setStopped(true);
            case TaskError.Other _ -> message.setOther(true);
        }
        return message.setDetailOffset(error.text().length() - error.detail().length())
                .build();
    }

    static TaskError readError(StatusMessage status) throws DecodeException {
        return readError(status.getError(), status.getTypedError());
    }

    static TaskError readError(String text, TaskErrorMessage message) throws DecodeException {
        int offset = message.getDetailOffset();
        if (offset < 0 || offset > text.length()) {
            throw new DecodeException("the detail of a task's error starts outside its text");
        }
        String detail = text.substring(offset);
        return switch (message.getKindCase()) {
            case KIND_NOT_SET -> LegacyTaskText.error(text);
            case MISSING_VOLUME ->
                new TaskError.MissingVolume(
                        AdviceCodec.VOLUME_WAIT.read(detail, message.hasProblemLength(), message.getProblemLength()));
            case CANNOT_STOP -> new TaskError.CannotStop(detail);
            case UNHEALTHY -> new TaskError.Unhealthy(detail);
            case STOPPED_UNHEALTHY -> new TaskError.StoppedUnhealthy(message.getStoppedUnhealthy(), detail);
            case EXITED -> new TaskError.Exited(message.getExited(), detail);
            case STOPPED -> new TaskError.Stopped(detail);
            case OTHER -> new TaskError.Other(detail);
        };
    }
}
