package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.compose.Reading;
import picocli.CommandLine.Option;

/** The {@code --project} option, which gives compose files the meaning that they have for {@code docker compose}. */
final class ProjectOption {
    @Option(
            names = "--project",
            description = "Read the files as docker compose does, and deploy the project's images and bound files "
                    + "with it; without -c, use compose.yaml and its override file")
    private boolean project;

    void enable() {
        project = true;
    }

    Reading reading() {
        return project ? Reading.PROJECT : Reading.STACKCTL;
    }

    /** For commands that also have {@code --compat}. */
    Reading reading(CompatOption compat) throws CommandException {
        if (project && compat.reading() == Reading.DOCKER_STACK) {
            throw CommandException.error("--project and --compat cannot be used together");
        }
        return project ? Reading.PROJECT : compat.reading();
    }
}
