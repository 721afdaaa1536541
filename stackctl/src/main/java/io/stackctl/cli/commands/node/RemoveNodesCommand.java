package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl node rm}. */
@Command(
        description = "Remove one or more nodes from the swarm",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl node rm worker1",
            "",
            "A removed node stops and removes its task containers as soon as it reaches a manager."
        })
public final class RemoveNodesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "NODE", description = "Node IDs or hostnames")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = {"-f", "--force"},
            description = "Force remove a node from the swarm")
    private boolean force;

    public RemoveNodesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var failures = new ArrayList<String>();
        try (var client = context.connect()) {
            for (var node : nodes) {
                try {
                    var warnings = new StrandedVolumes(client, node).removalWarnings();
                    client.swarm().remove(node, force);
                    context.printLine(node);
                    warnings.forEach(text -> context.printNotice("WARNING: " + text));
                } catch (ClusterException refused) {
                    failures.add(refused.getMessage());
                }
            }
        }
        if (!failures.isEmpty()) {
            context.terminal().flush();
            throw CommandException.error(String.join("\n", failures));
        }
        return ExitCode.SUCCESS.number();
    }
}
