package io.stackctl.benchmark;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An ordinary edit of {@link ShopFiles}, with the seconds that its settings require for the update and for the rollback.
 * Those are 0 if no task has to start, or if the release fails.
 */
@SuppressWarnings("ImmutableEnumChecker") // Map.of is immutable.
enum ShopEdit {
    IMAGE("New image", Map.of("version", "2"), minimum(3, 0), minimum(3, 0)),
    VARIABLE("Environment variable", Map.of("log-level", "debug"), minimum(3, 0), minimum(3, 0)),
    SECRET("Rotated secret", Map.of("password", "2"), minimum(3, 0), minimum(3, 0)),
    LIMIT("Memory limit", Map.of("memory", "300M"), minimum(3, 0), minimum(3, 0)),
    HEALTH("Health check every 4 s", Map.of("interval", "4s"), minimum(3, 0), minimum(3, 0)),
    STOP_FIRST("New image, stop-first", Map.of("version", "2", "order", "stop-first"), minimum(3, 1), minimum(3, 0)),
    SCALE_UP("Five replicas", Map.of("replicas", "5"), minimum(1, 0), 0),
    SCALE_DOWN("One replica", Map.of("replicas", "1"), 0, minimum(1, 0)),
    SHRINK(
            "New image, two replicas, both at once, stop-first",
            Map.of("version", "2", "replicas", "2", "parallelism", "2", "order", "stop-first"),
            minimum(1, 1),
            minimum(1, 0)),
    CONSTRAINT("Constraint that excludes a node", Map.of("constraint", "node.hostname != host3"), minimum(1, 0), 0),
    LABEL("Service label", Map.of("team", "sales"), 0, 0),
    CONFIG("nginx config", Map.of("config", "2", "server", "listen 80; gzip on;"), minimum(2, 0), minimum(2, 0)),
    TARGET(
            "nginx on another container port",
            Map.of("config", "3", "server", "listen 8080;", "target", "8080"),
            minimum(2, 0),
            minimum(2, 0)),
    PORT("Second published port", Map.of("more-ports", ", \"8101:80\""), 0, 0),
    WORKER("Worker command", Map.of("queue", "mail"), minimum(2, 0), minimum(2, 0)),
    DELAY(
            "Worker command, with a delay of 8 s",
            Map.of("queue", "mail", "delay", "8s"),
            minimum(2, 0) + 8,
            minimum(2, 0)),
    CONFIG_TYPO("Typo in the nginx config", Map.of("config", "4", "server", "listen 80"), 0, 0),
    TARGET_TYPO("Mistyped container port", Map.of("target", "81"), 0, 0),
    DATABASE("Database option (unavoidable outage)", Map.of("cache", "128mb"), minimum(1, 1), minimum(1, 1)),
    NETWORK("Renamed network (unavoidable outage)", Map.of("front", "edge"), minimum(3, 0), minimum(3, 0));

    private static final int MONITOR_SECONDS = 5;

    final String title;
    final Map<String, String> settings;
    final int updateSeconds;
    final int rollbackSeconds;

    ShopEdit(String title, Map<String, String> settings, int updateSeconds, int rollbackSeconds) {
        this.title = title;
        this.settings = settings;
        this.updateSeconds = updateSeconds;
        this.rollbackSeconds = rollbackSeconds;
    }

    /** Returns all edits if there are no names. */
    static List<ShopEdit> named(List<String> names) {
        return names.isEmpty()
                ? List.of(values())
                : names.stream()
                        .map(name -> valueOf(name.toUpperCase(Locale.ROOT)))
                        .toList();
    }

    boolean mustFail() {
        return this == CONFIG_TYPO || this == TARGET_TYPO;
    }

    /**
     * A stop-first batch of a server takes the drain time of 1 s. A new task is checked as soon as it listens.
     */
    private static int minimum(int batches, int secondsPerBatch) {
        return batches * secondsPerBatch + MONITOR_SECONDS;
    }
}
