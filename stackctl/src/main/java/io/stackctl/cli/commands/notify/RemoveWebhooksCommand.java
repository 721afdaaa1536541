package io.stackctl.cli.commands.notify;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RemovalOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl notify rm}. */
@Command(
        description = "Remove webhooks and discard their queued notifications",
        footerHeading = "%nExamples:%n",
        footer = "  stackctl notify rm production")
public final class RemoveWebhooksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "WEBHOOK", description = "Names of the webhooks")
    private List<String> names = new ArrayList<>();

    public RemoveWebhooksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            RemovalOutput.printResult(context, client.webhooks().remove(names));
        }
        return ExitCode.SUCCESS.number();
    }
}
