package io.stackctl.spec;

import io.stackctl.spec.copy.ContainerSpecCopy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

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
        ContainerDns dns,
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
            ContainerDns dns,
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
                dns,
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
        return ContainerSpecCopy.of(this).command(other).build();
    }

    public ContainerSpec withMounts(List<MountSpec> others) {
        return ContainerSpecCopy.of(this).mounts(others).build();
    }

    public ContainerSpec withLabels(SortedMap<String, String> others) {
        return ContainerSpecCopy.of(this).labels(others).build();
    }

    public ContainerSpec withImage(String other) {
        return ContainerSpecCopy.of(this).image(other).build();
    }

    public ContainerSpec withFiles(List<FileReference> secretFiles, List<FileReference> configFiles) {
        return ContainerSpecCopy.of(this)
                .secrets(secretFiles)
                .configs(configFiles)
                .build();
    }

    public ContainerSpec withPrivileges(Privileges other) {
        return ContainerSpecCopy.of(this).privileges(other).build();
    }

    public ContainerSpec withAccess(NodeAccess other) {
        return ContainerSpecCopy.of(this).access(other).build();
    }

    /** Whether the spec names a health check's test. Otherwise only a running task shows whether its image has one. */
    public boolean declaresHealthCheck() {
        return healthcheck
                .filter(check -> !check.disabled() && !check.test().isEmpty())
                .isPresent();
    }

    public ContainerSpec withHealthcheck(Healthcheck other) {
        return ContainerSpecCopy.of(this).healthcheck(Optional.of(other)).build();
    }
}
