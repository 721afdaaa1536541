package io.stackctl.cli.commands.notify;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cluster.Webhook;
import io.stackctl.wire.web.WebhookUrl;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl notify add}. The URL is never taken from the command line, which every user on the host can read. */
@Command(
        description = "Add a webhook that is notified when a problem begins or ends",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl notify add production --type slack",
            "  stackctl notify add pager ./webhook-url.txt",
            "  stackctl notify add alive --type heartbeat",
            "",
            "A heartbeat URL gets a GET request every minute while the cluster has a quorum.",
            "The URL is a secret: it is stored encrypted, and no command shows it."
        })
public final class AddWebhookCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the webhook, which starts each message")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "file|-",
            description = "Read the URL from this file, or - for stdin (default: prompt)")
    private Optional<String> file = Optional.empty();

    @Option(
            names = "--type",
            paramLabel = "json|slack|discord|teams|ntfy|heartbeat",
            description = "Type of the receiver (default: json; Discord, Teams and ntfy URLs are recognized)")
    private Webhook.Type type = Webhook.Type.JSON;

    public AddWebhookCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (name.contains("://") || file.orElse("").contains("://")) {
            throw CommandException.error(
                    "the URL is a secret and cannot be an argument; run \"stackctl notify add NAME\" to be prompted for it, or give a file that contains it");
        }
        refuseIf(Webhook.nameProblem(name));
        var url = url().strip();
        refuseIf(WebhookUrl.problem(url));
        try (var client = context.connect()) {
            client.webhooks().add(name, type, url);
        }
        if (url.startsWith("http://")) {
            context.printNotice("Warning: with http://, the URL and the notifications are sent unencrypted.");
        }
        context.printNotice("To send a test notification, run: stackctl notify test " + name);
        context.printLine(name);
        return ExitCode.SUCCESS.number();
    }

    private String url() throws CommandException {
        if (file.isEmpty()) {
            return context.terminal()
                    .readPassword("Webhook URL: ")
                    .orElseThrow(() -> CommandException.error(
                            "no URL given: after the name, give a file that contains it, or - for stdin"));
        }
        try (InputStream in =
                file.get().equals("-") ? context.terminal().in() : Files.newInputStream(Path.of(file.get()))) {
            // Reading twice the maximum length allows for whitespace, and still detects a URL that is too long.
            return new String(in.readNBytes(2 * WebhookUrl.MAX_LENGTH), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw FileErrors.unreadableSecret("URL", failure);
        }
    }

    private static void refuseIf(Optional<String> problem) throws CommandException {
        if (problem.isPresent()) {
            throw CommandException.error(problem.get());
        }
    }
}
