package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.VolumeClient;
import picocli.CommandLine.Option;

/** The options that {@code volume import} and {@code volume move} share. */
public final class WriteOptions {
    @Option(
            names = "--replace",
            description = "Replace the data on the target node, and keep it as VOLUME.replaced-TIME")
    boolean replace;

    @Option(
            names = {"-d", "--detach"},
            description = "Exit after the copy instead of waiting for the services to run again")
    boolean detach;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    boolean quiet;

    VolumeClient.WriteOptions toRequest() {
        return new VolumeClient.WriteOptions(replace, detach);
    }
}
