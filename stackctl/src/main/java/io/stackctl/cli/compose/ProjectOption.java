package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.compose.ComposeDialect;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --project} option, which gives compose files the meaning that they have for {@code docker compose}. */
final class ProjectOption {
    @Option(
            names = "--project",
            description =
                    "Read the files as docker compose does, and deploy the project's images and bound files "
                            + "with it; without -c, use compose.yaml and its override file. A deploy and a diff remember it for the stack, until a deploy with --project=false")
    private @Nullable Boolean project;

    void set(boolean value) {
        project = value;
    }

    /** Whether the option has a value, true or false. */
    boolean isSet() {
        return project != null;
    }

    private boolean isEnabled() {
        return Boolean.TRUE.equals(project);
    }

    ComposeDialect dialect() {
        return isEnabled() ? ComposeDialect.PROJECT : ComposeDialect.STACKCTL;
    }

    /** For commands that also have {@code --compat}. */
    ComposeDialect reading(CompatOption compat) throws CommandException {
        if (isEnabled() && compat.dialect() == ComposeDialect.DOCKER_STACK) {
            throw CommandException.error("--project and --compat cannot be used together");
        }
        return isEnabled() ? ComposeDialect.PROJECT : compat.dialect();
    }
}
