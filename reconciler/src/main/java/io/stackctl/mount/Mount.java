package io.stackctl.mount;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.Unwritten;
import io.stackctl.spec.SystemPaths;

/**
 * One mount of a service: where its files live, whether tasks have written them, and whether two versions may use them at once.
 *
 * @param target the normalized path in the container
 * @param source the volume's name or the normalized host path, with its placeholders; empty if the spec has neither
 * @param disposable whether the user lets tasks leave the files behind
 * @param concurrent whether the user lets two versions use the files at once
 */
public record Mount(
        String target, Place place, String source, boolean readOnly, boolean disposable, boolean concurrent) {
    /** Where the files live. */
    public enum Place {
        /** In a tmpfs, or in a volume that is deleted with its task. */
        TASK,
        /** In a replica's own volume for caches or logs. */
        SCRATCH,
        /** In a replica's own volume. */
        ANONYMOUS,
        /** In a named volume on the node's disk. */
        VOLUME,
        /** In a volume that receives a project's files. */
        PROJECT,
        /** In a volume of a plugin or on a device, which several nodes may reach. */
        REMOTE,
        /** In a directory or file of the node. */
        HOST,
        /** In the node's own settings, or in its kernel. */
        SYSTEM,
        /** In a path of the node at which processes meet, such as a socket. */
        RUNTIME,
        ENGINE_SOCKET,
        DEVICE
    }

    /** Whether the mount leads to files that outlive a task, and that someone may need. */
    public boolean isStorage() {
        return switch (place) {
            case ANONYMOUS, VOLUME, PROJECT, REMOTE, HOST -> true;
            case TASK, SCRATCH, SYSTEM, RUNTIME, ENGINE_SOCKET, DEVICE -> false;
        };
    }

    /** Whether what the service writes here is data. */
    public boolean writesData() {
        return isStorage() && !readOnly && !disposable;
    }

    /** Whether a task can leave something here that another process sees. */
    public boolean isShareable() {
        return !readOnly && place != Place.TASK && place != Place.SYSTEM;
    }

    /** Whether the files are in a named volume on one node, which its tasks must not leave. */
    public boolean isOnNodeDisk() {
        return !disposable
                && !source.isEmpty()
                && (place == Place.ANONYMOUS || place == Place.VOLUME || place == Place.PROJECT);
    }

    /** Whether this is a path of the node that holds its replica there once it has files. */
    public boolean isHostData() {
        return place == Place.HOST
                && writesData()
                && !SystemPaths.isTemporary(source)
                && !SystemPaths.isTemporary(target);
    }

    /** Whether the task's node has seen that the storage has the files of the image or the project, and no others. */
    public boolean isOriginalFor(Task task) {
        return task.status().unwritten().get(target) == Unwritten.ORIGINAL;
    }

    /** Whether the task's node has found data here. */
    public boolean hasDataOf(Task task) {
        return task.status().writtenStorage().containsKey(target);
    }

    /** False only if the task's node has seen that the task did not change the files, and it no longer can. A project's files count at once. */
    public boolean mayBeWrittenBy(Task task) {
        return task.status().unwritten().get(target) != Unwritten.BY_TASK
                && !(isOriginalFor(task) && (place == Place.PROJECT || !task.alive()));
    }

    /** Whether the task's node has seen no change of the files up to now. */
    public boolean isUnchangedSoFarBy(Task task) {
        return task.status().unwritten().containsKey(target);
    }

    /** Whether both lead to the same files. The mounts must be of one service. */
    public boolean hasSameFilesAs(Mount other) {
        if (place == Place.ANONYMOUS
                && other.place == Place.ANONYMOUS
                && (source.isEmpty() || other.source.isEmpty())) {
            return target.equals(other.target);
        }
        return !source.isEmpty() && source.equals(other.source);
    }

    /** Names the storage for users. */
    public String description() {
        return switch (place) {
            case TASK, SCRATCH, ANONYMOUS -> "its anonymous volume at " + target;
            case VOLUME, PROJECT, REMOTE -> "volume " + source;
            case HOST, SYSTEM, RUNTIME, ENGINE_SOCKET, DEVICE -> "directory " + source;
        };
    }
}
