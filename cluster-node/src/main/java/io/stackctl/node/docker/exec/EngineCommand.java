package io.stackctl.node.docker.exec;

import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerCommand.MainProcess;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** An exec instance in a container. */
record EngineCommand(EngineHttp http, String id) implements EngineProcessStream.RemoteProcess {
    static ContainerCommand start(EngineHttp http, String container, ContainerCommand.ExecConfig config)
            throws RuntimeFailure {
        var body = ContainerRequest.object();
        body.put("AttachStdin", config.input());
        body.put("AttachStdout", true);
        body.put("AttachStderr", true);
        body.put("Tty", config.terminal().isPresent());
        body.put("Privileged", config.privileged());
        body.put("User", config.user());
        body.put("WorkingDir", config.directory());
        ContainerRequest.putStrings(body, "Env", config.environment());
        ContainerRequest.putStrings(body, "Cmd", config.command());
        var create = EngineCall.post("containers", container, "exec");
        boolean supportsConsoleSize = http.apiVersion().compareTo(ApiVersion.CONSOLE_SIZE) >= 0;
        if (supportsConsoleSize && config.terminal().isPresent()) {
            create = create.withMinVersion(ApiVersion.CONSOLE_SIZE);
            var size = config.terminal().get();
            body.putArray("ConsoleSize").add(size.rows()).add(size.columns());
        }
        var id = http.call(create.withBody(body)).path("Id").asString("");
        var start = ContainerRequest.object()
                .put("Detach", false)
                .put("Tty", config.terminal().isPresent());
        var call = EngineCall.post("exec", id, "start");
        try {
            var stream = EngineStream.open(http.address(), call.target(http.apiVersionFor(call)), start.toString());
            var command = new EngineProcessStream(
                    http, new EngineCommand(http, id), config.terminal().isPresent(), stream);
            if (!supportsConsoleSize && config.terminal().isPresent()) {
                // Older engines accept the size only after the command has started.
                command.resize(config.terminal().get());
            }
            return command;
        } catch (IOException failure) {
            throw http.connectionLost(failure);
        }
    }

    @Override
    public EngineCall resizeCall() {
        return EngineCall.post("exec", id, "resize");
    }

    @Override
    public State state() throws RuntimeFailure {
        var state = inspectOnceStarted();
        boolean running = state.path("Running").asBoolean(false);
        return new State(
                running,
                state.path("ExitCode").asInt(0),
                running
                        ? Optional.of(new MainProcess(
                                state.path("ContainerID").asString(""),
                                state.path("Pid").asLong(0)))
                        : Optional.empty());
    }

    /** The engine reports an exec as running, and forwards its output, before it knows the PID. */
    private JsonNode inspectOnceStarted() throws RuntimeFailure {
        var deadline = Deadline.after(EngineLimits.EXEC_START_TIMEOUT);
        while (true) {
            var state = http.call(EngineCall.get("exec", id, "json"));
            boolean starting =
                    state.path("Running").asBoolean(false) && state.path("Pid").asLong(-1) == 0;
            if (!starting || deadline.hasExpired()) {
                return state;
            }
            try {
                Thread.sleep(EngineLimits.PROCESS_POLL_INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return state;
            }
        }
    }

    @Override
    public boolean supportsHalfClose() {
        return true;
    }
}
