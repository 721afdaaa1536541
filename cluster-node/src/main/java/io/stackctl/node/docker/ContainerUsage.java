package io.stackctl.node.docker;

import java.time.Duration;
import tools.jackson.databind.JsonNode;

/**
 * A container's resource usage.
 *
 * @param cpuTime the CPU time since the container started
 * @param memory bytes in use, excluding reclaimable cache
 * @param limit the memory limit, or the host's memory if the container has no limit
 */
public record ContainerUsage(Duration cpuTime, long memory, long limit) {
    public static ContainerUsage of(JsonNode stats) {
        var memory = stats.path("memory_stats");
        var parts = memory.path("stats");
        // The second key is used by cgroup v2.
        long cache = parts.path("total_inactive_file")
                .asLong(parts.path("inactive_file").asLong(0));
        return new ContainerUsage(
                Duration.ofNanos(stats.path("cpu_stats")
                        .path("cpu_usage")
                        .path("total_usage")
                        .asLong(0)),
                Math.max(0, memory.path("usage").asLong(0) - cache),
                memory.path("limit").asLong(0));
    }
}
