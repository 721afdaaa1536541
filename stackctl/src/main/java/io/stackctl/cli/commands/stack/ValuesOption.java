package io.stackctl.cli.commands.stack;

import io.stackctl.cli.framework.CommandContext;
import picocli.CommandLine.Option;

/** {@code --show-values}. Without a person present, the output probably goes to a log that others can read. */
public final class ValuesOption {
    @Option(
            names = "--show-values",
            description = "Show environment values, commands, health checks and labels even if no person is present")
    private boolean given;

    boolean isGiven() {
        return given;
    }

    boolean showsValues(CommandContext context) {
        return given || context.isPersonPresent();
    }
}
