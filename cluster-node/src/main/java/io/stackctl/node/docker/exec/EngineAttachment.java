package io.stackctl.node.docker.exec;

import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import java.io.IOException;
import java.util.Optional;

/**
 * An attachment to a container's main process.
 *
 * @param owned whether the process was created for this client; otherwise it keeps running after the client detaches
 */
record EngineAttachment(EngineHttp http, String container, boolean owned, boolean terminal)
        implements EngineProcessStream.RemoteProcess {
    /** The engine's detach keys cannot be turned off, so they are set to bytes that never occur in UTF-8. */
    private static final String NO_DETACH_KEYS = "&detachKeys=%FF,%FE,%FD,%FC";

    static ContainerCommand start(EngineHttp http, String container, boolean input, boolean owned)
            throws RuntimeFailure {
        boolean terminal = http.call(EngineCall.get("containers", container, "json"))
                .path("Config")
                .path("Tty")
                .asBoolean(false);
        var call = EngineCall.post("containers", container, "attach")
                .with("stream", true)
                .with("stdin", input)
                .with("stdout", true)
                .with("stderr", true);
        try {
            String target = call.target(http.apiVersionFor(call)) + (owned && terminal ? NO_DETACH_KEYS : "");
            var stream = EngineStream.open(http.address(), target, "");
            return new EngineProcessStream(
                    http, new EngineAttachment(http, container, owned, terminal), terminal, stream);
        } catch (IOException failure) {
            throw http.connectionLost(failure);
        }
    }

    @Override
    public EngineCall resizeCall() {
        return EngineCall.post("containers", container, "resize");
    }

    @Override
    public State state() throws RuntimeFailure {
        var state = http.call(EngineCall.get("containers", container, "json")).path("State");
        boolean running = state.path("Running").asBoolean(false);
        var process =
                new ContainerCommand.MainProcess(container, state.path("Pid").asLong(0));
        return new State(
                running, state.path("ExitCode").asInt(0), owned && running ? Optional.of(process) : Optional.empty());
    }

    /** In the other cases, the engine closes the output together with the input, even while the process is still writing. */
    @Override
    public boolean supportsHalfClose() {
        return owned && !terminal;
    }
}
