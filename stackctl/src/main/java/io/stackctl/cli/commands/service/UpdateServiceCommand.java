package io.stackctl.cli.commands.service;

import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.flags.ServiceFlags;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.SpecCustomizer;
import io.stackctl.cli.wait.AwaitedService;
import io.stackctl.plan.Consent;
import io.stackctl.report.ServiceState;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl service update}. Its flags are those of {@link ServiceFlags}. */
@Command(
        description = "Update a service and wait for it to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl service update --image redis:7.4 redis",
            "  stackctl service update --env-add LEVEL=debug --limit-memory 256m web",
            "",
            "Changing a service that belongs to a stack causes drift: stackctl diff shows the change, and "
                    + "the next deploy reverts it."
        })
public final class UpdateServiceCommand implements Callable<Integer>, SpecCustomizer {
    private final CommandContext context;
    private final FlagValues flags = new FlagValues(ServiceFlags.updateFlags());

    @Parameters(paramLabel = "SERVICE", description = "Name or ID of the service")
    private String service = "";

    @Option(names = "--rollback", description = "Roll back to the previous specification")
    private boolean rollback;

    @Mixin
    private final ServiceOptions options = new ServiceOptions();

    public UpdateServiceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void customize(CommandSpec spec) {
        flags.addTo(spec);
    }

    @Override
    public Integer call() throws Exception {
        if (rollback && !flags.isEmpty()) {
            throw CommandException.error("other flags may not be combined with --rollback");
        }
        try (var client = context.connect()) {
            if (rollback) {
                return RollbackServiceCommand.rollBack(
                                context, client, options.wait, service, /* keepSecrets= */ false, options.accept)
                        .number();
            }
            ServiceState live = ServiceNames.find(client, service);
            var spec = flags.applyTo(live.spec(), context.environment());
            var request = options.request(context, spec, flags.has("--image"));
            var changed = options.accept.submit(
                    context,
                    tokens -> client.updateService(
                            live.service(), request.withConsent(new Consent(tokens, StackInput.author(context)))));
            context.printLine(service);
            return new ServiceWait(context, client, options.wait)
                    .run(AwaitedService.UPDATE, changed)
                    .number();
        }
    }
}
