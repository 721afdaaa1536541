package io.stackctl.cli.commands.swarm;

import picocli.CommandLine.Option;

/** The address that a node uses for overlay network traffic. */
final class DataPathOptions {
    @Option(
            names = "--data-path-addr",
            paramLabel = "IP|INTERFACE",
            description =
                    "Address or interface for overlay network traffic between nodes (default: the advertised address)")
    String address = "";
}
