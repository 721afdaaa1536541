package io.stackctl.spec;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Which Docker API a task reaches when it bind-mounts the engine's socket. The choice is a container label, so every
 * Docker client can set it, and a change replaces the tasks.
 */
public enum DockerSocket {
    /**
     * The Docker API of {@code stackd}, which also shows the cluster's objects, as the engine's socket does in swarm
     * mode. The default.
     */
    CLUSTER,
    /** The node's Docker Engine, which knows nothing about the cluster. */
    ENGINE;

    public static final String LABEL = "io.stackctl.docker-socket";

    /** The prefix of the warning for a task whose container was created before nodes mounted the cluster's socket. */
    public static final String OUTDATED = "a task was started by an earlier version, and its Docker socket";

    private static final List<List<String>> ENGINE_PATHS =
            List.of(List.of("var", "run", "docker.sock"), List.of("run", "docker.sock"));

    public static DockerSocket of(ContainerSpec container) {
        return ENGINE.text().equals(container.labels().get(LABEL)) ? ENGINE : CLUSTER;
    }

    /**
     * Whether a host path is the engine's usual socket. Repeated slashes are ignored, because compose files written for
     * Windows start the path with two.
     */
    public static boolean isEnginePath(String source) {
        return source.startsWith("/")
                && ENGINE_PATHS.contains(Arrays.stream(source.split("/", -1))
                        .filter(part -> !part.isEmpty() && !part.equals("."))
                        .toList());
    }

    /** The value in the label and in {@code x-docker-socket}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
