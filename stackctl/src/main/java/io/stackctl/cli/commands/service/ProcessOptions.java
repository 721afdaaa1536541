package io.stackctl.cli.commands.service;

import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code exec} and {@code run} that set up the process in the container. */
final class ProcessOptions {
    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "Set an environment variable; NAME alone takes the value from the local environment")
    List<String> environment = List.of();

    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            description = "User to run the command as (USER or USER:GROUP)")
    String user = "";

    @Option(
            names = {"-w", "--workdir"},
            paramLabel = "DIRECTORY",
            description = "Working directory inside the container")
    String directory = "";
}
