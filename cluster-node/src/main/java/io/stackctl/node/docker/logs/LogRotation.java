package io.stackctl.node.docker.logs;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.network.EngineProcess;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Limits the log of a new container for which neither its service nor the engine configures logging. Thread-safe. */
public final class LogRotation {
    private static final Logger LOG = LoggerFactory.getLogger(LogRotation.class);
    private static final String DRIVER = "json-file";

    private final Path processes;
    private Optional<EngineProcess> engine = Optional.empty();
    private boolean warned;
    private volatile boolean enabled;

    /** {@code processes} is the host's {@code /proc}. */
    public LogRotation(Path processes) {
        this.processes = processes;
    }

    public void enable(boolean on) {
        enabled = on;
    }

    /** Adds the limits to a create request. {@code info} is the engine's {@code /info} response. */
    public ObjectNode apply(ObjectNode request, JsonNode info) {
        if (enabled && !request.path("HostConfig").has("LogConfig") && isUnconfigured(info)) {
            request.withObjectProperty("HostConfig")
                    .putObject("LogConfig")
                    .put("Type", DRIVER)
                    .putObject("Config")
                    .put("max-size", EngineLimits.LOG_FILE_MEGABYTES + "m")
                    .put("max-file", Integer.toString(EngineLimits.LOG_FILES));
        }
        return request;
    }

    /**
     * The API does not report the engine's log options. If they cannot be read from the dockerd process, this returns
     * false, because our limits might shorten a retention that the operator chose.
     */
    private synchronized boolean isUnconfigured(JsonNode info) {
        if (!info.path("LoggingDriver").asString("").equals(DRIVER)) {
            return false;
        }
        if (engine.filter(EngineProcess::isRunning).isEmpty()) {
            engine = EngineProcess.find(processes, info.path("DockerRootDir").asString(""));
        }
        if (engine.isEmpty() && !warned) {
            warned = true;
            LOG.warn("task logs are not rotated: cannot find the dockerd process to read its logging settings;"
                    + " set log-opts in its daemon.json");
        }
        return engine.filter(found ->
                        !found.hasSetting("--log-driver", "log-driver") && !found.hasSetting("--log-opt", "log-opts"))
                .isPresent();
    }
}
