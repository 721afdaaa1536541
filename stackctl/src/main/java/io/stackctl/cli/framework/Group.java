package io.stackctl.cli.framework;

import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/** A command that only groups subcommands. Run by itself, it prints its help. */
final class Group implements Callable<Integer> {
    private final CommandContext context;
    private final CommandSpec spec;

    private Group(CommandContext context, String description) {
        this.context = context;
        this.spec = CommandSpec.wrapWithoutInspection(this);
        spec.usageMessage().description(description);
    }

    static CommandSpec of(CommandContext context, String description) {
        return new Group(context, description).spec;
    }

    @Override
    public Integer call() {
        Help.print(context, spec.commandLine());
        return ExitCode.SUCCESS.number();
    }
}
