package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackFeed;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cli.progress.StackView;
import io.stackctl.cli.wait.Awaited;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Waits until all tasks of a stopped stack or service have exited. Nodes that are down are reported and not waited for.
 */
final class StopWait {
    private final CommandContext context;
    private final ClusterClient client;
    private final WaitOptions options;
    private final Deadline deadline;

    StopWait(CommandContext context, ClusterClient client, WaitOptions options) {
        this.context = context;
        this.client = client;
        this.options = options;
        this.deadline = Deadline.after(options.timeLimit());
    }

    ExitCode run(Awaited target, Revision revision) throws ClusterException, InterruptedException {
        // Do not wait for services that another client has started again.
        return run(target, revision, Service::stopped);
    }

    /** Waits for the tasks of the services that {@code isStopping} selects. */
    ExitCode run(Awaited target, Revision revision, Predicate<Service> isStopping)
            throws ClusterException, InterruptedException {
        var printer = options.printer(context, target.name());
        try (var _ = new Interruption(() -> onInterrupt(target));
                var feed = target.watch(client)) {
            return await(target, revision, isStopping, feed, printer);
        } finally {
            printer.end();
        }
    }

    private ExitCode await(
            Awaited target, Revision revision, Predicate<Service> isStopping, StackFeed feed, ProgressPrinter printer)
            throws ClusterException, InterruptedException {
        var expected = new Expectation(revision, 0, true, List.of());
        while (true) {
            var timeLeft = deadline.remainingIfLimited();
            if (deadline.hasExpired()) {
                context.printNotice("timeout after "
                        + Durations.brief(options.timeLimit().orElseThrow()) + ": tasks of " + target.name()
                        + " are still running; the cluster continues to stop them. Check progress with: "
                        + target.progressCommand());
                return ExitCode.TIMEOUT;
            }
            Optional<StackStatus> status = feed.next(deadline.atMost(printer.interval()));
            if (status.isEmpty()) {
                printer.tick(context.clock().instant(), timeLeft);
                continue;
            }
            if (status.get().revision().compareTo(revision) < 0) {
                continue;
            }
            printer.show(
                    StackView.of(status.get(), expected),
                    List.of(),
                    context.clock().instant(),
                    timeLeft);
            var remaining = RemainingTasks.of(status.get(), service -> isStopping.test(service.service()));
            if (!remaining.anyReachable()) {
                if (remaining.downNodes().isEmpty()) {
                    printer.replaceView("stopped in " + Durations.brief(deadline.elapsed()));
                }
                reportDownNodes(target, remaining);
                return ExitCode.SUCCESS;
            }
            var quarantine =
                    ServiceState.quarantines(status.get().services()).stream().findFirst();
            if (quarantine.isPresent()) {
                printer.end();
                context.printNotice(quarantine.get().explanation());
                return ExitCode.FAILED;
            }
        }
    }

    private void reportDownNodes(Awaited target, RemainingTasks remaining) {
        if (!remaining.downNodes().isEmpty()) {
            context.printNotice("tasks of " + target.name()
                    + " remain on nodes that are down, and will stop when those nodes return: "
                    + String.join(", ", remaining.downNodes()));
        }
    }

    private void onInterrupt(Awaited target) {
        context.terminal()
                .err()
                .println("\ninterrupted: the cluster continues to stop the tasks of " + target.name()
                        + ". Check progress with: " + target.progressCommand());
    }
}
