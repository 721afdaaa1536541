package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.network.EngineProcess;
import io.stackctl.node.docker.network.EngineResolver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Finds out whether something other than its program ended a container. The exit code does not show that. */
record ExitCauses(EngineHttp http, EngineResolver resolver) {
    boolean wasInterrupted(String container, Optional<Duration> sinceAlive) throws RuntimeFailure {
        requireListening();
        if (resolver.process().isEmpty()) {
            resolver.refresh(info());
        }
        Uptimes uptimes = Uptimes.read(Path.of("/proc"), resolver.process().map(EngineProcess::directory));
        if (sinceAlive.filter(uptimes::covers).isPresent()) {
            return false;
        }
        JsonNode state = http.find(EngineCall.get("containers", container, "json"))
                .orElse(MissingNode.getInstance())
                .path("State");
        return uptimes.interrupted(
                sinceAlive.orElseGet(() -> sinceStart(state)),
                info().path("LiveRestoreEnabled").asBoolean(false),
                state.path("ExitCode").asInt(0));
    }

    /** An engine that is stopping its containers still responds on open connections, but accepts no new one. */
    private void requireListening() throws RuntimeFailure {
        try (var fresh = http.separatePool(1)) {
            var _ = fresh.callWithTimeout(EngineLimits.DESCRIBE_TIMEOUT, "GET /_ping", () -> {
                fresh.open(EngineCall.get("_ping"), http.apiVersion()).close();
                return true;
            });
        }
    }

    private JsonNode info() throws RuntimeFailure {
        return http.call(EngineCall.get("info").withTimeout(EngineLimits.DESCRIBE_TIMEOUT));
    }

    private static Duration sinceStart(JsonNode state) {
        try {
            return Duration.between(Instant.parse(state.path("StartedAt").asString("")), Instant.now());
        } catch (DateTimeParseException _) {
            return Duration.ZERO;
        }
    }

    boolean wasTerminated(String container) throws RuntimeFailure {
        return EngineEvents.recorded(http, container, List.of("kill", "start")).reversed().stream()
                .takeWhile(event ->
                        !(event instanceof EngineEvent.OfContainer(var _, var action) && action.equals("start")))
                .anyMatch(EngineEvent.Terminating.class::isInstance);
    }
}
