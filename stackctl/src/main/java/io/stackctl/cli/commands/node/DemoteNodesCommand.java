package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl node demote}. */
@Command(
        description = "Demote one or more managers to workers",
        footerHeading = "%nExamples:%n",
        footer = "  stackctl node demote manager2")
public final class DemoteNodesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "NODE", description = "Node IDs or hostnames")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--force",
            description =
                    "Demote a manager even if the remaining managers would have no quorum, or would lack a stored image")
    private boolean force;

    public DemoteNodesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var update = new SwarmClient.NodeUpdate(
                Optional.empty(), Optional.of(Node.Role.WORKER), new TreeMap<>(), List.of(), force);
        try (var client = context.connect()) {
            // The connected manager comes last, because it cannot demote the others once it is a worker.
            var connected = nodes.stream()
                    .collect(Collectors.partitioningBy(
                            node -> nodes.size() > 1 && client.swarm().isConnectedManager(node)));
            var ordered = new ArrayList<>(connected.getOrDefault(false, List.of()));
            ordered.addAll(connected.getOrDefault(true, List.of()));
            for (var node : ordered) {
                boolean changed = client.swarm().update(node, update);
                context.printLine(
                        changed
                                ? "Manager " + node + " demoted in the swarm."
                                : "Node " + node + " is already a worker.");
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
