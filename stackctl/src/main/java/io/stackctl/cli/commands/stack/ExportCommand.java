package io.stackctl.cli.commands.stack;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.convert.StackExport;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl export}. */
@Command(
        description = "Print a stack's current configuration as a compose file",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl export demo > docker-compose.yml",
            "",
            "Deploying the exported file changes nothing, and docker stack accepts it too. Secrets and "
                    + "configs are declared as external, under their names in the cluster; their contents are not "
                    + "exported.",
            "Settings that a compose file cannot express are reported on stderr."
        })
public final class ExportCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    public ExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        try (var client = context.connect()) {
            var exported = StackExport.of(client.revisions().describe(stack));
            context.print(exported.file());
            exported.warnings().forEach(context::printNotice);
        }
        return ExitCode.SUCCESS.number();
    }
}
