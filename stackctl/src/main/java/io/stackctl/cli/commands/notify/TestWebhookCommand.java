package io.stackctl.cli.commands.notify;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl notify test}. */
@Command(
        description = "Send a test notification from the leader to a webhook",
        footerHeading = "%nExamples:%n",
        footer = "  stackctl notify test production")
public final class TestWebhookCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "WEBHOOK", description = "Name of the webhook")
    private String name = "";

    public TestWebhookCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            client.webhooks().test(name);
        }
        context.printLine("Webhook " + name + " accepted the test notification.");
        return ExitCode.SUCCESS.number();
    }
}
