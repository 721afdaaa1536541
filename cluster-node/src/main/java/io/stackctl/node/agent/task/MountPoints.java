package io.stackctl.node.agent.task;

import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.view.TaskAssignment;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the places inside a mount at which a container has further mounts. */
final class MountPoints {
    private MountPoints() {}

    /** The paths are relative to {@code target}, which is normalized. */
    static Set<String> below(TaskAssignment task, String target) {
        return Stream.concat(
                        task.spec().container().mounts().stream().map(MountSpec::target),
                        task.files().stream().map(SecretFiles::target))
                .map(AnonymousVolumes::normalizePath)
                .filter(path -> path.startsWith(target + "/"))
                .map(path -> path.substring(target.length() + 1))
                .collect(Collectors.toUnmodifiableSet());
    }
}
