package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses.RemoveStacksResult;
import io.stackctl.cli.client.Responses.RemovedObject;
import io.stackctl.cli.commands.volume.VolumeRemoval;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.wait.WaitOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl rm}. */
@Command(
        description = "Remove one or more stacks",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl rm demo",
            "  stackctl rm --detach demo shop",
            "  stackctl rm --volumes demo",
            "",
            "Waits until all tasks have stopped. Named volumes are kept unless you use --volumes.",
            "External objects are never removed."
        })
public final class RemoveStacksCommand implements Callable<Integer>, ProjectCommand {
    /** The order in which Docker prints removed objects. */
    private static final List<String> KINDS = List.of("service", "secret", "config", "network");

    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "STACK", description = "Stack names")
    private List<String> stacks = new ArrayList<>();

    @Option(
            names = {"-v", "--volumes"},
            description = "Also delete the stack's named volumes on all nodes; lists them and asks first")
    private boolean volumes;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask before deleting volumes, or before removing the stack of the current project")
    private boolean yes;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final LockOption lockOption = new LockOption();

    private boolean fromProject;

    public RemoveStacksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public String argumentDefaultHelp() {
        return "the stack of the Compose project in this directory, after a confirmation";
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> stacks = List.of(name));
        fromProject = true;
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        for (String stack : stacks) {
            StackNames.check(stack);
        }
        if (volumes && wait.detach) {
            throw CommandException.error("--volumes cannot be used with --detach, because the tasks must stop first");
        }
        // An unset variable in a script looks like an omitted stack name, and must not delete the volumes of the
        // project in the working directory.
        if (fromProject && volumes && yes) {
            throw CommandException.error(
                    "to delete volumes without confirmation, name the stack: stackctl rm --volumes --yes "
                            + stacks.getFirst());
        }
        try (var client = context.connect()) {
            if (fromProject) {
                LocalProject.requireDeployed(client, stacks.getFirst());
                if (!yes) {
                    Confirmation.require(context, "This removes the stack " + stacks.getFirst() + " and its history.");
                }
            }
            if (!volumes) {
                return removeAndWait(client).number();
            }
            var volumeRemoval = VolumeRemoval.ofStacks(context, client, stacks);
            if (!yes) {
                volumeRemoval.confirm();
            }
            var code = removeAndWait(client);
            if (code == ExitCode.SUCCESS) {
                volumeRemoval.runAfterStackRemoval();
            }
            return code.number();
        }
    }

    private ExitCode removeAndWait(ClusterClient client) throws Exception {
        RemoveStacksResult removed = remove(client);
        for (String stack : stacks) {
            printResult(client, removed, stack);
        }
        var removedStacks = stacks.stream()
                .filter(stack -> !removed.notFound().contains(stack))
                .distinct()
                .toList();
        if (wait.detach || removedStacks.isEmpty()) {
            return ExitCode.SUCCESS;
        }
        return new RemovalWait(context, client, wait).run(removedStacks, removed.revision());
    }

    /** Holds the lock only until the removal is accepted, because a new deploy can run while the old stack is being removed. */
    private RemoveStacksResult remove(ClusterClient client) throws Exception {
        var printer = wait.printer(context, stacks.getFirst());
        try (var lock = lockOption.acquire(
                context,
                client,
                stacks,
                "rm",
                text -> printer.showMessage(text, context.clock().instant()))) {
            if (!wait.detach) {
                new OrderedStop(context, client, wait).run(stacks, lock);
            }
            return client.removeStacks(stacks, lock);
        } finally {
            printer.end();
        }
    }

    private void printResult(ClusterClient client, RemoveStacksResult removed, String stack) throws Exception {
        if (removed.notFound().contains(stack)) {
            context.printNotice("Nothing found in stack: " + stack + StackNames.didYouMean(client, stack));
            LocalProject.expand(context, client, stack)
                    .ifPresent(service -> context.printNotice(
                            "To remove the project's service, run: stackctl service rm " + service));
        }
        removed.objects().stream()
                .filter(object -> object.stack().equals(stack))
                .sorted(Comparator.comparingInt((RemovedObject object) -> KINDS.indexOf(object.kind()))
                        .thenComparing(RemovedObject::name, NaturalOrder.COMPARATOR))
                .forEach(object -> context.printLine("Removing " + object.kind() + " " + object.name()));
        context.terminal().flush();
    }
}
