package io.stackctl.node.agent;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.docker.ContainerCommand;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A container operation whose result is a fixed text and exit code. */
final class FixedResultCommand implements ContainerCommand {
    private final int code;
    private Optional<Output> text;

    FixedResultCommand(int code, String text) {
        this.code = code;
        this.text = text.isEmpty()
                ? Optional.empty()
                : Optional.of(new Output(false, Bytes.of(text.getBytes(StandardCharsets.UTF_8))));
    }

    @Override
    public Optional<Output> next() {
        var output = text;
        text = Optional.empty();
        return output;
    }

    @Override
    public int exitCode() {
        return code;
    }

    @Override
    public void close() {
        // Nothing to close.
    }
}
