package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl node promote}. */
@Command(
        description = "Promote one or more workers to managers",
        footerHeading = "%nExamples:%n",
        footer = "  stackctl node promote worker1")
public final class PromoteNodesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "NODE", description = "Node IDs or hostnames")
    private List<String> nodes = new ArrayList<>();

    public PromoteNodesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var update = new SwarmClient.NodeUpdate(
                Optional.empty(), Optional.of(Node.Role.MANAGER), new TreeMap<>(), List.of(), false);
        try (var client = context.connect()) {
            for (var node : nodes) {
                boolean changed = client.swarm().update(node, update);
                context.printLine(
                        changed
                                ? "Node " + node + " promoted to a manager in the swarm."
                                : "Node " + node + " is already a manager.");
            }
            adviceOnManagers(client).ifPresent(context::printNotice);
        }
        return ExitCode.SUCCESS.number();
    }

    private static Optional<String> adviceOnManagers(ClusterClient client) throws InterruptedException {
        try {
            return adviceOnManagers(client.nodes().nodes().stream()
                    .filter(node -> node.role() == Node.Role.MANAGER)
                    .count());
        } catch (ClusterException unavailable) {
            // The promotion has succeeded, and advice must not make it fail.
            return Optional.empty();
        }
    }

    static Optional<String> adviceOnManagers(long managers) {
        if (managers == 0 || managers % 2 == 1) {
            return Optional.empty();
        }
        String risk = managers == 2
                ? "the cluster loses its quorum if either one fails"
                : "they tolerate no more failures than " + (managers - 1);
        return Optional.of("The cluster has an even number of managers (" + managers + "): " + risk
                + ". Run three or five managers.");
    }
}
