package io.stackctl.node.agent.task;

import io.stackctl.cluster.Slot;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.storage.WrittenStorage;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/*
 * A process that waits for a dead NFS server or a failing disk survives SIGKILL, and completes its write when the
 * storage returns. Managers start a successor once a task has ended, so a task that may still write must not be
 * reported as ended.
 */

/** Decides whether a task may end although its container cannot be stopped. */
public final class TaskAbandonment {

    private TaskAbandonment() {}

    /**
     * Returns why the task must not be replaced while its container runs; empty if it may be replaced.
     *
     * @param anonymousVolumes the paths of the container's anonymous volumes, which include those of its image
     */
    public static Optional<String> reasonToWait(ServiceSpec service, Slot slot, Set<String> anonymousVolumes) {
        var spec = service.container();
        var written = Stream.of(
                WrittenStorage.of(service, slot).stream().map(WrittenStorage::description),
                Mounts.of(service).stream()
                        .filter(mount -> mount.isShareable()
                                && !mount.source().isEmpty()
                                && !mount.source().endsWith(".sock"))
                        .map(Mount::source),
                anonymousVolumes.stream().map(path -> "the volume at " + path),
                spec.access().devices().stream()
                        .filter(device -> device.permissions().contains("w"))
                        .map(device -> "device " + device.source()),
                spec.configs().stream().filter(ArchiveConfigs::isWritable).map(_ -> "its copy of the project's files"));
        return written.flatMap(names -> names)
                .findFirst()
                .map(storage -> "it may still write to " + storage)
                .or(() -> service.timings().lease().map(_ -> "its lease forbids a second instance"))
                .map(reason -> reason + ", so the task ends only when the container exits or the node restarts");
    }
}
