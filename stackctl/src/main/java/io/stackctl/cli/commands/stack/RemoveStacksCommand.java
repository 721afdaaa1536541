package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.volume.VolumeRemoval;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.AliasAware;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.wait.WaitOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
            "Removes the stack's services, networks, secrets, configs, uploaded images and history, so it cannot be "
                    + "rolled back; to keep them, use stackctl stop instead.",
            "Waits until all tasks have stopped. The data in named volumes is kept unless you use --volumes.",
            "As in Compose, 'down --volumes' keeps the data of a project's bind mounts, such as ./data; 'rm --volumes' deletes that too.",
            "External objects are never removed."
        })
public final class RemoveStacksCommand implements Callable<Integer>, ProjectCommand, AliasAware {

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

    private boolean invokedAsDown;

    public RemoveStacksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void invokedAs(String name) {
        invokedAsDown = name.equals("down");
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
            throw CommandException.error("to delete volumes without confirmation, name the stack: "
                    + context.typedCommand().withOperands(stacks).text());
        }
        try (var client = context.connect()) {
            if (fromProject) {
                LocalProject.requireDeployed(client, stacks.getFirst());
                if (!yes) {
                    Confirmation.require(context, "This removes the stack " + stacks.getFirst() + " and its history.");
                }
            }
            return (volumes ? removeWithVolumes(client) : removeKeepingVolumes(client)).number();
        }
    }

    private ExitCode removeKeepingVolumes(ClusterClient client) throws Exception {
        var code = new StackRemoval(context, stacks, lockOption, wait).run(client, Set.of());
        // Listing volumes queries every node, which a script should not have to wait for.
        if (code == ExitCode.SUCCESS && !wait.detach && wait.isLive(context)) {
            printKeptVolumes(client);
        }
        return code;
    }

    private void printKeptVolumes(ClusterClient client) throws InterruptedException {
        try {
            var kept = client.volumes().list(List.of(), false).volumes().stream()
                    .filter(volume -> stacks.contains(volume.stack()))
                    .map(volume -> volume.name())
                    .toList();
            if (!kept.isEmpty()) {
                context.printNotice((kept.size() == 1 ? "kept volume " : "kept volumes ") + String.join(", ", kept)
                        + "; to delete the data, run: "
                        + context.onSameCluster("stackctl rm --volumes " + String.join(" ", stacks)));
            }
        } catch (ClusterException _) {
            // The removal has succeeded, even if this manager or role cannot list volumes.
            context.printNotice("any named volumes were kept");
        }
    }

    private ExitCode removeWithVolumes(ClusterClient client) throws Exception {
        var volumeRemoval = VolumeRemoval.ofStacks(context, client, stacks, invokedAsDown);
        if (!yes) {
            volumeRemoval.confirm();
        }
        var code = new StackRemoval(context, stacks, lockOption, wait).run(client, volumeRemoval.stacks());
        if (code != ExitCode.SUCCESS) {
            return code;
        }
        volumeRemoval.runAfterStackRemoval();
        long count = volumeRemoval.volumeCount();
        if (count > 0 && !wait.suppressesTextProgress()) {
            context.printNotice("removed " + count + (count == 1 ? " volume" : " volumes"));
        }
        if (!volumeRemoval.keptBinds().isEmpty()) {
            context.printNotice("kept the data of bind mounts in " + String.join(", ", volumeRemoval.keptBinds())
                    + "; to delete it, run: "
                    + context.onSameCluster("stackctl rm --volumes " + String.join(" ", stacks)));
        }
        return code;
    }
}
