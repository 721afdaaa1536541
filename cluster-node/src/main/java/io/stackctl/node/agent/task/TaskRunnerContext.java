package io.stackctl.node.agent.task;

import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.retry.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Predicate;

/**
 * The dependencies shared by all task runners of a node.
 *
 * @param startLimit limits how many containers are created or started concurrently
 * @param pathExists tests whether a path exists on the host
 */
public record TaskRunnerContext(
        Owner owner,
        ContainerRuntime runtime,
        Images images,
        SecretFiles files,
        Networks networks,
        NodePublishedPorts publishedPorts,
        Contents contents,
        RegistryCredentialCache credentials,
        Reporter reporter,
        Leases leases,
        StaleTaskBarrier staleTasks,
        LocalRoutingTracker routing,
        NetworkReadiness readiness,
        Processes processes,
        InstantSource clock,
        Retry retry,
        FairLimit startLimit,
        Predicate<Path> pathExists,
        TaskSockets sockets,
        UsedVolumes volumes,
        NamespaceOwners namespaces,
        PortSearchPace portSearches,
        TraefikProxies proxies,
        ContainerRuns runs) {
    /** The retry policy for engine calls. */
    public record Retry(int maxAttempts, Duration initialDelay, Duration maxDelay) {
        public static final Retry DEFAULT = new Retry(
                AgentLimits.MAX_ENGINE_ATTEMPTS, Limits.MIN_ENGINE_RETRY_DELAY, Limits.MAX_ENGINE_RETRY_DELAY);

        Backoff backoff() {
            return new Backoff(initialDelay, maxDelay);
        }
    }
}
