package io.stackctl.cli;

import io.stackctl.cli.commands.dashboard.DashboardServer;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stackctl dashboard}. */
@Command(
        description = "Serve a web dashboard for the cluster",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl dashboard",
            "  stackctl --host ssh://root@m1 dashboard --port 8088",
            "",
            "The dashboard listens on localhost only and runs until you press Ctrl-C.",
            "It uses your connection and your permissions. Do not share its URL: anyone who has the URL "
                    + "can act as you."
        })
final class DashboardCommand implements Callable<Integer> {
    private static final int MAX_PORT = 65_535;

    private final CommandContext context;

    @Option(names = "--port", paramLabel = "PORT", description = "Local port to listen on (default: any free port)")
    private int port;

    DashboardCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (port < 0 || port > MAX_PORT) {
            throw CommandException.error("--port must be a number from 1 to " + MAX_PORT);
        }
        try (var client = context.connect()) {
            // Fail here if there is no cluster, rather than serve an empty page.
            var _ = client.nodes();
            try (var server = DashboardServer.start(
                    port, client, context.globals().stale, context.clock(), new DashboardCommandRunner(context))) {
                context.printLine(server.address());
                context.terminal().out().flush();
                // Block until a signal stops the process.
                new CountDownLatch(1).await();
            } catch (IOException failure) {
                throw CommandException.error("cannot listen on port " + port + ": " + failure.getMessage());
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
