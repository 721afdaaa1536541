package io.stackctl.node.docker;

import java.time.Duration;
import java.util.List;

/**
 * A container's health check as the engine runs it, with the image's settings and the engine's defaults applied.
 *
 * @param command the program and its arguments, including the shell if the check uses one
 * @param exposedPorts the TCP ports that the container exposes, including those of its image
 */
public record HealthProbe(
        List<String> command,
        Duration interval,
        Duration timeout,
        boolean hasStartInterval,
        List<Integer> exposedPorts) {
    /** The engine's default for the interval and for the timeout. */
    public static final Duration DEFAULT_TIME = Duration.ofSeconds(30);

    public HealthProbe {
        command = List.copyOf(command);
        exposedPorts = List.copyOf(exposedPorts);
    }
}
