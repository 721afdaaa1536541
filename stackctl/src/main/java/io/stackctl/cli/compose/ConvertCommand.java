package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.convert.EngineRequests;
import io.stackctl.convert.RequestOmissions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl convert}: prints a stack as Engine API requests. */
@Command(
        description = "Print the Engine API requests that would create a stack, as JSON",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl convert -c docker-compose.yml demo",
            "  stackctl convert --compat -c docker-compose.yml demo",
            "",
            "The IDs of secrets and configs are placeholders, because a cluster assigns them. The output "
                    + "includes the contents of secrets and configs."
        })
public final class ConvertCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Mixin
    private final ComposeFileOption compose = new ComposeFileOption();

    @Mixin
    private final CompatOption compat = new CompatOption();

    public ConvertCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws CommandException {
        StackNames.check(stack);
        var input = new ComposeInput(context, compose, compat.dialect());
        var file = input.forDeploy();
        var converted = input.convert(stack, file);
        context.print(EngineRequests.print(converted, file, compat.dialect()));
        if (compat.dialect() != ComposeDialect.DOCKER_STACK) {
            RequestOmissions.of(converted.stack().orElseThrow())
                    .forEach(line -> context.printNotice("warning: " + line));
        }
        return ExitCode.SUCCESS.number();
    }
}
