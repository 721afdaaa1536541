package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.plan.Consent;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

    @Option(
            names = "--keep-secrets",
            description = "Keep the current secrets and passwords, instead of restoring the earlier ones")
    private boolean keepSecrets;

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public RollbackServiceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            return rollBack(context, client, wait, service, keepSecrets, accept).number();
        }
    }

    static ExitCode rollBack(
            CommandContext context,
            ClusterClient client,
            WaitOptions wait,
            String service,
            boolean keepSecrets,
            AcceptOption accept)
            throws Exception {
        Responses.ServiceChangeResult started;
        try {
            started = client.rollbackService(
                    service, keepSecrets, new Consent(accept.given(), StackInput.author(context)));
        } catch (ClusterException failure) {
            throw failure.hazards().isEmpty() ? failure : AcceptOption.refusal(context, failure.hazards());
        }
        context.printLine(service);
        return new ServiceWait(context, client, wait)
                .run("rollback", started, started.expectation().forRollback());
    }
}
