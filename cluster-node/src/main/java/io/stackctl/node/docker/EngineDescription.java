package io.stackctl.node.docker;

import io.stackctl.cluster.Node;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A description of an engine and its host.
 *
 * @param hostname the host's name
 * @param nanoCpus the total CPU capacity; 10^9 is one CPU
 * @param genericResources the generic resources in the engine's configuration, counted by kind
 * @param swarm whether the engine is in swarm mode
 * @param rootDirectory where the engine stores containers and volumes; empty if it does not report that
 * @param imageDirectory where it stores images, which may be the same directory
 * @param localVolumes the names of the named volumes on the host's disk
 */
public record EngineDescription(
        Node.Engine engine,
        String hostname,
        Platform platform,
        long nanoCpus,
        long memoryBytes,
        SortedMap<String, Long> genericResources,
        boolean swarm,
        Optional<Path> rootDirectory,
        Optional<Path> imageDirectory,
        List<String> localVolumes) {
    public EngineDescription {
        genericResources = Immutable.sorted((Map<String, Long>) genericResources);
        localVolumes = List.copyOf(localVolumes);
    }
}
