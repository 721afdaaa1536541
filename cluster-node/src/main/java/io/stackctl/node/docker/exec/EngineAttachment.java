package io.stackctl.node.docker.exec;

import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.http.EngineStream;
import java.io.IOException;
import java.util.Optional;

/** An attachment to a container's main process, which keeps running after the client detaches. */
record EngineAttachment(EngineHttp http, String container) implements EngineProcessStream.RemoteProcess {
    static ContainerCommand start(EngineHttp http, String container, boolean input) throws RuntimeFailure {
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
            var stream = EngineStream.open(http.address(), call.target(http.apiVersionFor(call)), "");
            return new EngineProcessStream(http, new EngineAttachment(http, container), terminal, stream);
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
        return new State(
                state.path("Running").asBoolean(false), state.path("ExitCode").asInt(0), Optional.empty());
    }

    /**
     * False, because if the input is closed, the engine also closes the output, even while the process is still
     * writing.
     */
    @Override
    public boolean supportsHalfClose() {
        return false;
    }
}
