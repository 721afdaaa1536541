package io.stackctl.cluster;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;

/** Finds the host directories in which a plain service's task has files. A node reports none on a shared file system. */
public final class WrittenDirectories {
    private WrittenDirectories() {}

    /** Returns those of the task's directories that a task of {@code spec} would write too. */
    public static List<String> of(ServiceSpec spec, Task task) {
        if (task.status().writtenStorage().isEmpty() || !AnonymousVolumes.keepsWrittenData(spec)) {
            return List.of();
        }
        return spec.container().mounts().stream()
                .filter(mount -> mount instanceof MountSpec.Bind && !mount.readOnly())
                .map(mount -> AnonymousVolumes.normalizePath(((MountSpec.Bind) mount).source()))
                .filter(path -> task.status().writtenStorage().containsValue(path))
                .distinct()
                .toList();
    }
}
