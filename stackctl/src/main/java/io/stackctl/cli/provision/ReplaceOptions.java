package io.stackctl.cli.provision;

import picocli.CommandLine.Option;

/** Controls how an added host replaces a lost node. */
public final class ReplaceOptions {
    @Option(
            names = "--replace",
            paramLabel = "NODE",
            description =
                    "Node that is down and that the host replaces (default: the one with the host's address and name)")
    String node = "";

    @Option(
            names = "--allow-empty-volumes",
            description = "Replace a node even if a service will start on the new one without its data")
    boolean allowEmptyVolumes;
}
