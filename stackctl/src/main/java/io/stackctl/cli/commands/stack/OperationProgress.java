package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.OperationClient.OperationResult;
import io.stackctl.cli.client.OperationClient.ServiceResult;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.Awaited;
import io.stackctl.cli.wait.AwaitedService;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.report.Expectation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Reports the result of an operation on stacks and services, and waits for it. If a service belongs to a stack, waits
 * for the whole stack.
 */
final class OperationProgress {
    private OperationProgress() {}

    /** A stack or service to wait for. */
    record Target(Awaited awaited, Expectation expected) {}

    /**
     * Prints a line per service. {@code verb} is a verb such as {@code Stopping}. {@code unchangedText} describes an
     * unchanged service, such as {@code is already stopped}; if it is empty, unchanged services are not reported.
     */
    static void printResult(CommandContext context, OperationResult result, String verb, String unchangedText) {
        for (var service : result.services()) {
            if (service.changed()) {
                context.printLine(verb + " service " + service.name());
            } else if (!unchangedText.isEmpty()) {
                context.printNotice("service " + service.name() + " " + unchangedText);
            }
        }
        context.terminal().flush();
    }

    /** Returns the stacks and services to wait for. {@code verb} is what the progress output calls the operation. */
    static List<Target> targets(OperationResult result, String verb) {
        return targets(result, verb, true);
    }

    /** If {@code allowRollback} is set, returning to an older spec does not count as a failure. */
    static List<Target> targets(OperationResult result, String verb, boolean allowRollback) {
        var targets = new LinkedHashMap<String, Target>();
        for (var service : result.services()) {
            var awaited = service.stack()
                    .<Awaited>map(stack -> new AwaitedStack(stack, verb))
                    .orElseGet(() -> new AwaitedService(service.id(), service.name(), verb));
            targets.putIfAbsent(
                    service.stack().orElse(service.id()),
                    new Target(
                            awaited,
                            // Always allow rollback for a stack: a failure would show up as a new revision, and the
                            // current revision may itself be a rollback that restored a canary after a canceled deploy.
                            allowRollback || service.stack().isPresent()
                                    ? expectation(result, service).forRollback()
                                    : expectation(result, service)));
        }
        return new ArrayList<>(targets.values());
    }

    /** Waits for each stack and standalone service to converge, in turn. */
    static int await(CommandContext context, ClusterClient client, WaitOptions wait, List<Target> targets)
            throws ClusterException, InterruptedException {
        for (var target : targets) {
            var printer = wait.printer(context, target.awaited().name());
            var code = new DeployWait(
                            context, client, target.awaited(), target.expected(), printer, wait.rolloutTimeout())
                    .run();
            if (code != ExitCode.SUCCESS) {
                return code.number();
            }
        }
        return ExitCode.SUCCESS.number();
    }

    private static Expectation expectation(OperationResult result, ServiceResult service) {
        long version = service.stack().isPresent() ? service.stackRevision() : service.version();
        return new Expectation(result.revision(), version, true, List.of());
    }
}
