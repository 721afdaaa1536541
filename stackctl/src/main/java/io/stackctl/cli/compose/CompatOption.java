package io.stackctl.cli.compose;

import io.stackctl.compose.ComposeDialect;
import picocli.CommandLine.Option;

/** The {@code --compat} option, which reads compose files exactly as Docker does. */
final class CompatOption {
    @Option(
            names = "--compat",
            description =
                    "Read the files exactly as docker stack does, without stackctl's additional checks and features")
    private boolean compat;

    ComposeDialect dialect() {
        return compat ? ComposeDialect.DOCKER_STACK : ComposeDialect.STACKCTL;
    }
}
