package io.stackctl.node.docker.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Predicts a container's health probes, and chooses a way to pause it that does not disturb them. The engine starts a
 * probe one interval after the previous probe or its own pause has ended.
 *
 * @param resumedAt when the daemon last had the engine unpause the container
 */
record ProbeSchedule(JsonNode inspect, Optional<Instant> resumedAt, Instant now) {
    /** A freeze ends this long before a probe. */
    private static final Duration MARGIN = Duration.ofMillis(250);

    /** By this time a probe has started, and most have ended. */
    private static final Duration USUAL_PROBE = Duration.ofSeconds(2);

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(30);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration DEFAULT_START_INTERVAL = Duration.ofSeconds(5);

    sealed interface Choice {}

    record Freeze(Instant until) implements Choice {}

    record EnginePause() implements Choice {}

    record Wait() implements Choice {}

    static boolean isProbed(JsonNode inspect) {
        JsonNode state = inspect.path("State");
        return state.path("Health").isObject()
                && state.path("Pid").asLong(0) > 0
                && !state.path("Paused").asBoolean(false);
    }

    /** {@code containers} is the number of containers whose gaps between probes must overlap for {@code expected}. */
    Choice choose(Duration expected, int containers) {
        Duration needed = expected.plus(MARGIN);
        Instant end = now.plus(needed);
        if (end.isBefore(nextProbe())) {
            return new Freeze(nextProbe().minus(MARGIN));
        }
        Duration shortestInterval = needed.plus(MARGIN).multipliedBy(containers);
        boolean fits = interval().compareTo(shortestInterval) > 0;
        if (ignoresFailuresAt(end) && (!fits || isProbeSlow() || startInterval().compareTo(shortestInterval) <= 0)) {
            return new Freeze(startPeriodEnd().minus(MARGIN));
        }
        if (!fits) {
            return chooseWithoutFreezer();
        }
        // Copies need not wait for a slow probe that keeps half of its time, unless a failure would count heavily.
        Instant halfTime =
                regularProbe().plus(setting("Timeout", DEFAULT_TIMEOUT).dividedBy(2));
        boolean toleratesFailure = !isFailing() && settings().path("Retries").asInt(0) != 1;
        return isProbeSlow() && toleratesFailure && end.isBefore(halfTime) ? new Freeze(halfTime) : new Wait();
    }

    /** The engine's pause discards a running probe, restarts the interval, and ends the start period. */
    Choice chooseWithoutFreezer() {
        boolean awaitsProbe = resumedAt.filter(lastProbeEnd()::isBefore).isPresent();
        boolean confirmsFailure = isFailing() && now.isAfter(regularProbe());
        return awaitsProbe || confirmsFailure || ignoresFailuresAt(now) ? new Wait() : new EnginePause();
    }

    /** In the past while a probe runs. */
    private Instant nextProbe() {
        if (!ignoresFailuresAt(timerStart())) {
            return regularProbe();
        }
        // Whether there is an earlier probe in the start period depends on the engine's version.
        var earlier = Stream.of(timerStart().plus(startInterval()), startPeriodEnd())
                .filter(time -> now.isBefore(time.plus(USUAL_PROBE)));
        return Stream.concat(earlier, Stream.of(regularProbe()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private boolean isProbeSlow() {
        return now.isAfter(regularProbe().plus(USUAL_PROBE));
    }

    private boolean isFailing() {
        return health().path("FailingStreak").asInt(0) > 0;
    }

    private boolean ignoresFailuresAt(Instant time) {
        return health().path("Status").asString("").equals("starting") && time.isBefore(startPeriodEnd());
    }

    private Instant regularProbe() {
        return timerStart().plus(interval());
    }

    private Instant timerStart() {
        return Collections.max(List.of(startedAt(), lastProbeEnd(), resumedAt.orElse(Instant.EPOCH)));
    }

    private Instant lastProbeEnd() {
        JsonNode log = health().path("Log");
        return time(log.path(log.size() - 1).path("End"));
    }

    private Instant startPeriodEnd() {
        return startedAt().plus(setting("StartPeriod", Duration.ZERO));
    }

    private Instant startedAt() {
        return time(inspect.path("State").path("StartedAt"));
    }

    private Duration interval() {
        return setting("Interval", DEFAULT_INTERVAL);
    }

    private Duration startInterval() {
        return setting("StartInterval", DEFAULT_START_INTERVAL);
    }

    private Duration setting(String name, Duration engineDefault) {
        long nanos = settings().path(name).asLong(0);
        return nanos > 0 ? Duration.ofNanos(nanos) : engineDefault;
    }

    private JsonNode settings() {
        return inspect.path("Config").path("Healthcheck");
    }

    private JsonNode health() {
        return inspect.path("State").path("Health");
    }

    private static Instant time(JsonNode json) {
        return json.isString() ? Instant.parse(json.asString()) : Instant.EPOCH;
    }
}
