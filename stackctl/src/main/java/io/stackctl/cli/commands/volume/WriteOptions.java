package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.VolumeClient;
import picocli.CommandLine.Option;

/** The options that {@code volume import} and {@code volume move} share. */
public final class WriteOptions {
    @Option(names = "--replace", description = "Overwrite the data that the volume has on the target node")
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
