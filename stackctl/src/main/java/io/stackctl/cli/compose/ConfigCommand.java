package io.stackctl.cli.compose;

import io.stackctl.cli.client.connection.ClassPreloading;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ConfigPrinter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stackctl config -c}: prints the resolved compose file. With a subcommand, it manages config objects. */
@Command(
        description = "Print the final compose file after merging and interpolation, or manage configs",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl config -c docker-compose.yml",
            "  stackctl config -c base.yml -c production.yml --skip-interpolation",
            "  stackctl config ls"
        })
public final class ConfigCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ComposeFileOption compose = new ComposeFileOption();

    @Mixin
    private final CompatOption compat = new CompatOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Option(names = "--skip-interpolation", description = "Skip interpolation and output only merged config")
    private boolean skipInterpolation;

    public ConfigCommand(CommandContext context) {
        this.context = context;
    }

    /**
     * Exists for {@code FastParser}, because a reflective method call costs less startup time than reflective field
     * access.
     */
    ComposeFileOption compose() {
        return compose;
    }

    @Override
    public Integer call() throws CommandException {
        ClassPreloading.loadForFiles();
        var file = new ComposeInput(context, compose, project.reading(compat)).forDisplay(!skipInterpolation);
        boolean interpolated = !skipInterpolation && compat.dialect() != ComposeDialect.DOCKER_STACK;
        context.print(interpolated ? ConfigPrinter.printReplaced(file) : ConfigPrinter.print(file));
        return ExitCode.SUCCESS.number();
    }
}
