package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RemovalOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl service rm}. */
@Command(
        description = "Remove one or more services without waiting for their tasks to stop",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl service rm helloworld",
            "",
            "A service that belongs to a stack is created again by the next deploy if it is still in the "
                    + "compose file.",
            "",
            "Volumes stay until you run 'stackctl volume rm'. So do anonymous volumes with data, except those of "
                    + "jobs, of disposable services, and of standalone services with the restart condition none."
        })
public final class RemoveServicesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "SERVICE", description = "Service names or IDs")
    private List<String> services = new ArrayList<>();

    public RemoveServicesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            RemovalOutput.printResult(context, client.removeServices(services));
        }
        return ExitCode.SUCCESS.number();
    }
}
