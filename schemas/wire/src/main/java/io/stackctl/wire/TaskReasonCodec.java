package io.stackctl.wire;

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
            case WaitReason.Untyped _ -> {
                return;
            }
            case WaitReason.RestartDelay _ -> message.setRestartDelay(true);
            case WaitReason.Unschedulable(var explanation) -> message.setUnschedulable(explanation);
            case WaitReason.Network(var explanation) -> message.setNetwork(explanation);
            case WaitReason.Volume(var explanation, boolean inProgress) ->
                message.setVolume(explanation).setVolumeInProgress(inProgress);
            case WaitReason.Restore(var volume, var explanation) ->
                message.setRestore(
                        WaitReasonMessage.Restore.newBuilder().setVolume(volume).setExplanation(explanation));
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
            case REASON_NOT_SET -> new WaitReason.Untyped(task.getWaiting());
            case RESTART_DELAY -> new WaitReason.RestartDelay();
            case UNSCHEDULABLE -> new WaitReason.Unschedulable(message.getUnschedulable());
            case NETWORK -> new WaitReason.Network(message.getNetwork());
            case VOLUME -> new WaitReason.Volume(message.getVolume(), message.getVolumeInProgress());
            case RESTORE ->
                new WaitReason.Restore(
                        message.getRestore().getVolume(), message.getRestore().getExplanation());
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

    static void write(TaskError error, StatusMessage.Builder status) {
        String text = error.text();
        status.setError(text);
        var message = TaskErrorMessage.newBuilder();
        switch (error) {
            case TaskError.Untyped _ -> {
                return;
            }
            case TaskError.MissingVolume _ -> message.setMissingVolume(true);
            case TaskError.CannotStop _ -> message.setCannotStop(true);
            case TaskError.Unhealthy _ -> message.setUnhealthy(true);
            case TaskError.StoppedUnhealthy stopped -> message.setStoppedUnhealthy(stopped.exitCode());
            case TaskError.Exited exited -> message.setExited(exited.exitCode());
            case TaskError.Stopped _ -> message.setStopped(true);
            case TaskError.Other _ -> message.setOther(true);
        }
        status.setTypedError(
                message.setDetailOffset(text.length() - error.detail().length()));
    }

    static TaskError readError(StatusMessage status) throws DecodeException {
        TaskErrorMessage message = status.getTypedError();
        String text = status.getError();
        int offset = message.getDetailOffset();
        if (offset < 0 || offset > text.length()) {
            throw new DecodeException("the detail of a task's error starts outside its text");
        }
        String detail = text.substring(offset);
        return switch (message.getKindCase()) {
            case KIND_NOT_SET -> new TaskError.Untyped(text);
            case MISSING_VOLUME -> new TaskError.MissingVolume(detail);
            case CANNOT_STOP -> new TaskError.CannotStop(detail);
            case UNHEALTHY -> new TaskError.Unhealthy(detail);
            case STOPPED_UNHEALTHY -> new TaskError.StoppedUnhealthy(message.getStoppedUnhealthy(), detail);
            case EXITED -> new TaskError.Exited(message.getExited(), detail);
            case STOPPED -> new TaskError.Stopped(detail);
            case OTHER -> new TaskError.Other(detail);
        };
    }
}
