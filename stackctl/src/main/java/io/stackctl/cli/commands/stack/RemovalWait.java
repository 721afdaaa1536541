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
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Revision;
import io.stackctl.report.Expectation;
import io.stackctl.report.StackStatus;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.retry.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Waits until all tasks of removed stacks are gone. Nodes that are down are reported and not waited for. */
public final class RemovalWait {
    private final CommandContext context;
    private final ClusterClient client;
    private final WaitOptions options;
    private final Deadline deadline;
    private RemoveStacksReply removed = RemoveStacksReply.getDefaultInstance();
    private boolean isTypedCommand;

    public RemovalWait(CommandContext context, ClusterClient client, WaitOptions options) {
        this.context = context;
        this.client = client;
        this.options = options;
        this.deadline = Deadline.after(options.timeLimit());
    }

    /**
     * For the removal that the user typed. A stack that the reply did not find is reported as removed only if an earlier
     * removal of it is still in progress.
     */
    RemovalWait after(RemoveStacksReply reply) {
        removed = reply;
        isTypedCommand = true;
        return this;
    }

    public ExitCode run(List<String> stacks, Revision revision) throws ClusterException, InterruptedException {
        for (String stack : stacks) {
            var printer = options.printer(context, stack);
            try (var _ = new Interruption(() -> onInterrupt(stack, stacks));
                    var feed = client.watch(stack, true)) {
                ExitCode code = await(stack, revision, feed, printer);
                if (code != ExitCode.SUCCESS) {
                    return code;
                }
            } finally {
                printer.end();
            }
        }
        return ExitCode.SUCCESS;
    }

    private ExitCode await(String stack, Revision revision, StackFeed feed, ProgressPrinter printer)
            throws ClusterException, InterruptedException {
        var expected = new Expectation(revision, 0, true, List.of());
        boolean existed = !removed.getNotFoundList().contains(stack);
        while (true) {
            var remaining = deadline.remainingIfLimited();
            if (deadline.hasExpired()) {
                context.printNotice(
                        "timeout after " + Durations.brief(options.timeLimit().orElseThrow()) + ": stack " + stack
                                + " is still being removed; the removal continues in the cluster");
                return ExitCode.TIMEOUT;
            }
            Optional<StackStatus> status = feed.next(deadline.atMost(printer.interval()));
            if (status.isEmpty()) {
                printer.tick(context.clock().instant(), remaining);
                continue;
            }
            StackStatus current = status.get();
            if (current.revision().compareTo(revision) < 0) {
                continue;
            }
            // Any other phase means that the stack is gone or was deployed again; the old removal then continues
            // alongside the new stack.
            if (current.phase() != StackPhase.REMOVING) {
                if (existed) {
                    printResult(
                            stack,
                            printer,
                            current.phase() == StackPhase.ABSENT ? "" : "; it has since been deployed again");
                }
                return ExitCode.SUCCESS;
            }
            existed = true;
            printer.show(
                    StackView.of(current, expected), List.of(), context.clock().instant(), remaining);
            if (onlyDownNodesLeft(current, printer)) {
                return ExitCode.SUCCESS;
            }
        }
    }

    private void printResult(String stack, ProgressPrinter printer, String remark) {
        String result = "removed stack " + stack + " and its history" + removedObjects(stack) + remark;
        if (options.isLive(context)) {
            printer.replaceView(result);
        } else if (!options.suppressesTextProgress()) {
            context.printNotice(result);
        }
    }

    private String removedObjects(String stack) {
        var counts = new ArrayList<String>();
        for (String kind : StackRemoval.KINDS) {
            long count = removed.getRemovedList().stream()
                    .filter(object ->
                            object.getStack().equals(stack) && object.getKind().equals(kind))
                    .count();
            if (count > 0) {
                counts.add(count + " " + kind + (count == 1 ? "" : "s"));
            }
        }
        return counts.isEmpty() ? "" : " (" + String.join(", ", counts) + ")";
    }

    private boolean onlyDownNodesLeft(StackStatus status, ProgressPrinter printer) {
        var remaining = RemainingTasks.of(status, _ -> true);
        if (remaining.anyReachable() || remaining.downNodes().isEmpty()) {
            return false;
        }
        printResult(status.name(), printer, "");
        context.printNotice(
                "tasks of " + status.name() + " remain on nodes that are down, and will stop when those nodes return: "
                        + String.join(", ", remaining.downNodes()));
        return true;
    }

    /** The volumes are deleted only after the wait, so the repeated command must keep {@code --volumes}. */
    private void onInterrupt(String stack, List<String> stacks) {
        String again = isTypedCommand
                ? context.typedCommand().withOperands(stacks).text()
                : context.onSameCluster("stackctl rm " + stack);
        context.terminal()
                .err()
                .println("\ninterrupted: the removal of " + stack
                        + " continues in the cluster. Wait for it again with: " + context.hideSecrets(again));
    }
}
