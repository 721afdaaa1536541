package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.WaitOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl service rollback}. */
@Command(
        description = "Revert changes to a service's configuration",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl service rollback redis"})
public final class RollbackServiceCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "SERVICE", description = "Name or ID of the service")
    private String service = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public RollbackServiceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            return rollBack(context, client, wait, service).number();
        }
    }

    static ExitCode rollBack(CommandContext context, ClusterClient client, WaitOptions wait, String service)
            throws Exception {
        var started = client.rollbackService(service);
        context.printLine(service);
        return new ServiceWait(context, client, wait)
                .run("rollback", started, started.expectation().forRollback());
    }
}
