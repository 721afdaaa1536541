package io.stackctl.spec;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * The container that each task of a service runs.
 *
 * @param image the image reference passed to the engine: name, tag and, once resolved, digest
 * @param mounts the mounts, with unique targets, in compose file order
 * @param secrets sorted by name, then target
 * @param configs sorted by name, then target
 * @param stopGrace the time between the stop signal and SIGKILL
 */
public record ContainerSpec(
        String image,
        Command command,
        Naming naming,
        SortedMap<String, String> labels,
        List<MountSpec> mounts,
        List<FileReference> secrets,
        List<FileReference> configs,
        Optional<Healthcheck> healthcheck,
        Optional<String> stopSignal,
        Duration stopGrace,
        Privileges privileges,
        NodeAccess access,
        Optional<LogDriver> logDriver,
        PullPolicy pull) {
    /** When an agent pulls the image before it creates a container. */
    public enum PullPolicy {
        /** Pull only if the image is not on the node. */
        MISSING,
        /** Pull for every task, even if the image is on the node. */
        ALWAYS,
        /** Never pull. The image must already be on the node. */
        NEVER
    }

    public ContainerSpec {
        if (image.isEmpty()) {
            throw new IllegalArgumentException("a container must have an image");
        }
        labels = Immutable.sorted((Map<String, String>) labels);
        mounts = List.copyOf(mounts);
        secrets = List.copyOf(secrets);
        configs = List.copyOf(configs);
    }

    /** Creates a spec with the pull policy MISSING. */
    public ContainerSpec(
            String image,
            Command command,
            Naming naming,
            SortedMap<String, String> labels,
            List<MountSpec> mounts,
            List<FileReference> secrets,
            List<FileReference> configs,
            Optional<Healthcheck> healthcheck,
            Optional<String> stopSignal,
            Duration stopGrace,
            Privileges privileges,
            NodeAccess access,
            Optional<LogDriver> logDriver) {
        this(
                image,
                command,
                naming,
                labels,
                mounts,
                secrets,
                configs,
                healthcheck,
                stopSignal,
                stopGrace,
                privileges,
                access,
                logDriver,
                PullPolicy.MISSING);
    }

    public ContainerSpec withCommand(Command other) {
        return copy(copy -> copy.command = other);
    }

    public ContainerSpec withMounts(List<MountSpec> others) {
        return copy(copy -> copy.mounts = others);
    }

    public ContainerSpec withLabels(SortedMap<String, String> others) {
        return copy(copy -> copy.labels = others);
    }

    public ContainerSpec withImage(String other) {
        return copy(copy -> copy.image = other);
    }

    public ContainerSpec withFiles(List<FileReference> secretFiles, List<FileReference> configFiles) {
        return copy(copy -> {
            copy.secrets = secretFiles;
            copy.configs = configFiles;
        });
    }

    public ContainerSpec withPrivileges(Privileges other) {
        return copy(copy -> copy.privileges = other);
    }

    public ContainerSpec withAccess(NodeAccess other) {
        return copy(copy -> copy.access = other);
    }

    public ContainerSpec withHealthcheck(Healthcheck other) {
        return copy(copy -> copy.healthcheck = Optional.of(other));
    }

    private ContainerSpec copy(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return copy.build();
    }

    /** A mutable copy of the components, so that each copy method names only what it changes. */
    private final class Copy {
        String image = image();
        Command command = command();
        Naming naming = naming();
        SortedMap<String, String> labels = labels();
        List<MountSpec> mounts = mounts();
        List<FileReference> secrets = secrets();
        List<FileReference> configs = configs();
        Optional<Healthcheck> healthcheck = healthcheck();
        Optional<String> stopSignal = stopSignal();
        Duration stopGrace = stopGrace();
        Privileges privileges = privileges();
        NodeAccess access = access();
        Optional<LogDriver> logDriver = logDriver();
        PullPolicy pull = pull();

        ContainerSpec build() {
            return new ContainerSpec(
                    image,
                    command,
                    naming,
                    labels,
                    mounts,
                    secrets,
                    configs,
                    healthcheck,
                    stopSignal,
                    stopGrace,
                    privileges,
                    access,
                    logDriver,
                    pull);
        }
    }
}
