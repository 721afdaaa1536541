package io.stackctl.cli.transfer;

import io.stackctl.cli.client.VolumeClient;
import java.util.function.Consumer;

/** Forwards the steps and warnings of a transfer, without its byte counts. */
public record TransferSteps(Consumer<String> steps, Consumer<String> warnings) implements VolumeClient.Progress {
    @Override
    public void step(String text) {
        steps.accept(text);
    }

    @Override
    public void warning(String text) {
        warnings.accept("warning: " + text);
    }

    @Override
    public void copied(long bytes, long expected) {}

    @Override
    public void committed(String text) {
        step(text);
    }
}
