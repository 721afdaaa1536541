package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses.ServiceChangeResult;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.AwaitedService;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.report.Expectation;
import java.util.List;

/** Waits for a service to converge after it was created or updated. */
final class ServiceWait {
    private final CommandContext context;
    private final ClusterClient client;
    private final WaitOptions options;

    ServiceWait(CommandContext context, ClusterClient client, WaitOptions options) {
        this.context = context;
        this.client = client;
        this.options = options;
    }

    /** {@code verb} is what the progress output calls the operation, such as {@code creation}. */
    ExitCode run(String verb, ServiceChangeResult changed) throws ClusterException, InterruptedException {
        return run(verb, changed, changed.expectation());
    }

    ExitCode run(String verb, ServiceChangeResult changed, Expectation expected)
            throws ClusterException, InterruptedException {
        printWarnings(changed);
        return await(verb, changed, expected);
    }

    /** Stops at the first service that fails. All are already changed, so all their warnings come first. */
    ExitCode runAll(String verb, List<ServiceChangeResult> changes) throws ClusterException, InterruptedException {
        changes.forEach(this::printWarnings);
        for (var changed : changes) {
            ExitCode code = await(verb, changed, changed.expectation());
            if (code != ExitCode.SUCCESS) {
                return code;
            }
        }
        return ExitCode.SUCCESS;
    }

    private void printWarnings(ServiceChangeResult changed) {
        context.terminal().flush();
        changed.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
    }

    private ExitCode await(String verb, ServiceChangeResult changed, Expectation expected)
            throws ClusterException, InterruptedException {
        if (options.detach) {
            return ExitCode.SUCCESS;
        }
        var awaited = new AwaitedService(changed.id(), changed.name(), verb);
        var printer = options.printer(context, changed.name());
        return new DeployWait(context, client, awaited, expected, printer, options.rolloutTimeout()).run();
    }
}
