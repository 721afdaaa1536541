package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.LastRun;
import io.stackctl.node.docker.LastRun.Ending;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Finds out from the engine's records whether a client ended a container's latest run. */
record RunHistory(EngineHttp http) {
    private static final Logger LOG = LoggerFactory.getLogger(RunHistory.class);

    Optional<LastRun> lastRun(String container) throws RuntimeFailure {
        // The state is read last, so that it shows a start that the events already include.
        Optional<Ending> reported = endingIn(recentActions(container));
        Optional<JsonNode> found = http.find(EngineCall.get("containers", container, "json"));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        JsonNode state = found.get().path("State");
        String id = state.path("StartedAt").asString("");
        if (state.path("Running").asBoolean(false)) {
            return Optional.of(new LastRun(id, Ending.NOT_ENDED));
        }
        return Optional.of(new LastRun(id, reported.isPresent() ? reported.get() : savedEnding(container)));
    }

    /** Empty if the events do not include the exit. The engine keeps only its last 256, and none across a restart. */
    static Optional<Ending> endingIn(List<String> actions) {
        List<String> run = actions.subList(actions.lastIndexOf("start") + 1, actions.size());
        if (run.contains("stop")) {
            return Optional.of(Ending.STOPPED);
        }
        if (!run.contains("die")) {
            // The state shows an exit just before its event is recorded.
            return run.contains("kill") ? Optional.of(Ending.SIGNALED) : Optional.empty();
        }
        return Optional.of(run.contains("kill") ? Ending.SIGNALED : Ending.EXITED);
    }

    /** The engine saves the same flag for a stop and for a signal, so both count as a stop, as for {@code unless-stopped}. */
    private Ending savedEnding(String container) throws RuntimeFailure {
        String directory = http.info().path("DockerRootDir").asString("") + "/containers";
        Path path = Files.isDirectory(Path.of(directory, container))
                ? Path.of(directory)
                : Path.of("/proc/1/root" + directory);
        try {
            return new StoredContainers(path).wasStoppedManually(container) ? Ending.STOPPED : Ending.EXITED;
        } catch (IOException failure) {
            LOG.warn("cannot tell whether a client stopped container {}: {}", container, failure.toString());
            return Ending.EXITED;
        }
    }

    private List<String> recentActions(String container) throws RuntimeFailure {
        var actions = new ArrayList<String>();
        for (EngineEvent event : EngineEvents.recorded(http, container, List.of("start", "kill", "die", "stop"))) {
            if (event instanceof EngineEvent.OfContainer other) {
                actions.add(other.action());
            } else if (event instanceof EngineEvent.Terminating) {
                actions.add("kill");
            }
        }
        return actions;
    }
}
