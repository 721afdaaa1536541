package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Revision;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemovedObjectMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Removes stacks, prints the removed objects, and waits until their tasks have stopped. */
record StackRemoval(CommandContext context, List<String> stacks, LockOption lockOption, WaitOptions waitOptions) {
    /** The order in which Docker prints removed objects. */
    static final List<String> KINDS = List.of("service", "secret", "config", "network");

    /** {@code withVolumes} are the stacks whose volumes are deleted next, so that something of them was found. */
    ExitCode run(ClusterClient client, Set<String> withVolumes) throws Exception {
        RemoveStacksReply removed = remove(client);
        for (String stack : stacks) {
            if (removed.getNotFoundList().contains(stack) && !withVolumes.contains(stack)) {
                printNotFound(client, stack);
            }
            printRemoved(removed, stack);
        }
        if (waitOptions.detach) {
            return ExitCode.SUCCESS;
        }
        // A stack that was not found may still have tasks from an interrupted removal.
        return new RemovalWait(context, client, waitOptions)
                .after(removed)
                .run(stacks.stream().distinct().toList(), new Revision(removed.getRevision()));
    }

    /** Holds the lock only until the removal is accepted, because a new deploy can run while the old stack is being removed. */
    private RemoveStacksReply remove(ClusterClient client) throws Exception {
        client.markStart(stacks.getFirst());
        var printer = waitOptions.printer(context, stacks.getFirst());
        try (var lock = lockOption.acquire(
                context,
                client,
                stacks,
                "rm",
                text -> printer.showMessage(text, context.clock().instant()))) {
            if (!waitOptions.detach) {
                new OrderedStop(context, client, waitOptions).run(stacks, lock);
            }
            return client.removeStacks(stacks, lock);
        } finally {
            printer.end();
        }
    }

    private void printNotFound(ClusterClient client, String stack) throws Exception {
        context.printNotice("Nothing found in stack: " + stack + StackNames.didYouMean(client, stack));
        LocalProject.expand(context, client, stack)
                .ifPresent(service -> context.printNotice("To remove the project's service, run: "
                        + context.onSameCluster("stackctl service rm " + service)));
    }

    private void printRemoved(RemoveStacksReply removed, String stack) {
        removed.getRemovedList().stream()
                .filter(object -> object.getStack().equals(stack))
                .sorted(Comparator.comparingInt((RemovedObjectMessage object) -> KINDS.indexOf(object.getKind()))
                        .thenComparing(RemovedObjectMessage::getName, NaturalOrder.COMPARATOR))
                .forEach(object -> context.printLine("Removing " + object.getKind() + " " + object.getName()));
        context.terminal().flush();
    }
}
