package io.stackctl.node.agent.task;

import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.image.engine.Images;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.volume.files.UsedVolumes;
import io.stackctl.wire.retry.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Predicate;

/**
 * The dependencies shared by all task runners of a node.
 *
 * @param starts limits how many containers are created or started concurrently
 * @param onDisk tests whether a path exists on the host
 */
public record TaskRunnerContext(
        Owner owner,
        ContainerRuntime runtime,
        Images images,
        SecretFiles files,
        Networks networks,
        NodePublishedPorts publications,
        Contents contents,
        RegistryCredentialCache logins,
        Reporter reporter,
        Leases leases,
        StaleTaskBarrier staleTasks,
        LocalRoutingTracker traffic,
        NetworkReadiness readiness,
        Processes processes,
        InstantSource clock,
        Retry retry,
        FairLimit starts,
        Predicate<Path> onDisk,
        TaskSockets sockets,
        UsedVolumes volumes,
        NamespaceOwners namespaces) {
    /** The retry policy for engine calls. */
    public record Retry(int tries, Duration first, Duration longest) {
        public static final Retry USUAL =
                new Retry(AgentLimits.ENGINE_TRIES, Limits.ENGINE_RETRY_FIRST, Limits.ENGINE_RETRY_LONGEST);

        Backoff pauses() {
            return new Backoff(first, longest);
        }
    }
}
