package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.container.ContainerReader;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;

/**
 * The pauses that this daemon has made, which its Docker API hides. The engine reports a container as unhealthy from a
 * pause until its next health check, and reverse proxies drop a container that is paused or unhealthy.
 */
public final class BackupPauses {
    private static final int MAX_CONTAINERS = 2000;

    /** The latest pause of each container, oldest first. */
    private final LinkedHashMap<String, Pause> pauses = new LinkedHashMap<>();

    /** {@code startedAt} tells the container's runs apart. {@code health} is the status before the pause. */
    private record Pause(String startedAt, String health, OptionalLong endNanos) {}

    /** {@code inspect} is the engine's description of the container just before the pause. */
    synchronized void begin(String container, JsonNode inspect) {
        JsonNode state = inspect.path("State");
        String health = healthBeforePause(inspect)
                .orElse(state.path("Health").path("Status").asString(""));
        pauses.putLast(container, new Pause(state.path("StartedAt").asString(""), health, OptionalLong.empty()));
        if (pauses.size() > MAX_CONTAINERS) {
            pauses.pollFirstEntry();
        }
    }

    synchronized void end(String container) {
        pauses.computeIfPresent(
                container,
                (_, pause) -> new Pause(pause.startedAt(), pause.health(), OptionalLong.of(System.nanoTime())));
    }

    synchronized Optional<Instant> resumedAt(String container) {
        return Optional.ofNullable(pauses.get(container))
                .map(Pause::endNanos)
                .filter(OptionalLong::isPresent)
                .map(end -> Instant.now().minusNanos(System.nanoTime() - end.getAsLong()));
    }

    public synchronized boolean isEmpty() {
        return pauses.isEmpty();
    }

    public synchronized boolean contains(String container) {
        return pauses.containsKey(container);
    }

    /** Whether the container was paused by the daemon at any moment after a {@link System#nanoTime} value. */
    public synchronized boolean wasPausedSince(String container, long nanos) {
        Pause pause = pauses.get(container);
        return pause != null && (pause.endNanos().isEmpty() || pause.endNanos().getAsLong() - nanos > 0);
    }

    /** Empty unless the inspected container is unhealthy only because of a pause. */
    public synchronized Optional<String> healthBeforePause(JsonNode inspect) {
        Pause pause = pauses.get(inspect.path("Id").asString(""));
        if (pause == null
                || !pause.startedAt()
                        .equals(inspect.path("State").path("StartedAt").asString(""))) {
            return Optional.empty();
        }
        return ContainerReader.read(inspect).health() == ContainerState.Health.SUSPENDED
                ? Optional.of(pause.health())
                : Optional.empty();
    }
}
