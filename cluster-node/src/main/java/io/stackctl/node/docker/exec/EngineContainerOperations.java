package io.stackctl.node.docker.exec;

import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.ContainerUsage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import java.util.Optional;

/** Implements {@link ContainerOperations} with the Docker Engine API. */
public record EngineContainerOperations(EngineHttp http, String container) implements ContainerOperations {
    @Override
    public ContainerCommand exec(ContainerCommand.ExecConfig config) throws RuntimeFailure {
        return EngineCommand.start(http, container, config);
    }

    @Override
    public ContainerCommand attach(boolean input) throws RuntimeFailure {
        return EngineAttachment.start(http, container, input, false);
    }

    @Override
    public ContainerCommand attachBeforeStart(boolean input) throws RuntimeFailure {
        return EngineAttachment.start(http, container, input, true);
    }

    @Override
    public void signal(String name) throws RuntimeFailure {
        var _ = http.call(EngineCall.post("containers", container, "kill").with("signal", name));
    }

    private EngineFiles files() {
        return new EngineFiles(http, container);
    }

    @Override
    public Optional<Kind> fileKind(String path) throws RuntimeFailure {
        return files().fileKind(path);
    }

    @Override
    public ContainerCommand getArchive(String path) throws RuntimeFailure {
        return files().getArchive(path);
    }

    @Override
    public ContainerCommand putArchive(String directory) throws RuntimeFailure {
        return files().putArchive(directory);
    }

    @Override
    public ContainerUsage usage() throws RuntimeFailure {
        return ContainerUsage.of(http.call(EngineCall.get("containers", container, "stats")
                .with("stream", "false")
                .with("one-shot", true)));
    }
}
