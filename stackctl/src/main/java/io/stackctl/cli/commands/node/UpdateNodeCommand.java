package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.framework.NodeNames;
import io.stackctl.cluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl node update}. */
@Command(
        description = "Update a node",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl node update --availability drain --wait worker1",
            "  stackctl node update --availability drain --wait --move-volumes worker1",
            "  stackctl node update --label-add disk=ssd worker1"
        })
public final class UpdateNodeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NODE", description = "Node ID or hostname")
    private String node = "";

    @Option(
            names = "--availability",
            paramLabel = "AVAILABILITY",
            description = "Availability of the node: active, pause or drain")
    private Optional<Node.Availability> availability = Optional.empty();

    @Option(names = "--role", paramLabel = "ROLE", description = "Role of the node: worker or manager")
    private Optional<Node.Role> role = Optional.empty();

    @Option(names = "--label-add", paramLabel = "KEY=VALUE", description = "Add or update a node label")
    private List<String> addLabels = new ArrayList<>();

    @Option(names = "--label-rm", paramLabel = "KEY", description = "Remove a node label if it exists")
    private List<String> removeLabels = new ArrayList<>();

    @Option(
            names = "--force",
            description =
                    "Demote a manager even if the remaining managers would have no quorum, or would lack a stored image")
    private boolean force;

    @Option(names = "--wait", description = "Wait until the node has no more tasks (requires --availability drain)")
    private boolean wait;

    @Option(
            names = "--move-volumes",
            description = "First move the volumes that have no standby to other nodes (requires --wait)")
    private boolean moveVolumes;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Timeout for --wait, e.g. 90s or 10m; 0 waits indefinitely (default: 10m)")
    private Optional<Duration> timeout = Optional.empty();

    public UpdateNodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (wait && !availability.equals(Optional.of(Node.Availability.DRAIN))) {
            throw CommandException.error("--wait requires --availability drain");
        }
        if (timeout.isPresent() && !wait) {
            throw CommandException.error("--timeout requires --wait");
        }
        if (moveVolumes && !wait) {
            throw CommandException.error("--move-volumes requires --wait");
        }
        var labels = new TreeMap<String, String>();
        for (var label : addLabels) {
            int equals = label.indexOf('=');
            labels.put(equals < 0 ? label : label.substring(0, equals), equals < 0 ? "" : label.substring(equals + 1));
        }
        try (var client = context.connect()) {
            Responses.Tasks before = tasksToDrain(client);
            List<String> warnings = DrainWarnings.of(before);
            client.swarm().update(node, new SwarmClient.NodeUpdate(availability, role, labels, removeLabels, force));
            context.printLine(node);
            warnings.forEach(warning -> context.printNotice("WARNING: " + warning));
            if (availability.equals(Optional.of(Node.Availability.DRAIN)) && !moveVolumes) {
                new StrandedVolumes(client, node)
                        .drainWarning(!wait)
                        .ifPresent(warning -> context.printNotice("WARNING: " + warning));
            }
            return (wait ? awaitDrained(client, before) : ExitCode.SUCCESS).number();
        }
    }

    private Responses.Tasks tasksToDrain(ClusterClient client) throws ClusterException, InterruptedException {
        Optional<Node> found = availability.equals(Optional.of(Node.Availability.DRAIN))
                ? NodeNames.find(client.nodes(), node).only()
                : Optional.empty();
        if (found.isEmpty() || found.get().status().state() == Node.State.DOWN) {
            return new Responses.Tasks(List.of(), Map.of(), List.of(), List.of(), Set.of());
        }
        return client.tasksOn(List.of(found.get().id().value()));
    }

    private ExitCode awaitDrained(ClusterClient client, Responses.Tasks before)
            throws ClusterException, InterruptedException {
        var limit = Optional.of(timeout.orElse(Limits.WAIT_TIMEOUT)).filter(Duration::isPositive);
        var found = NodeNames.find(client.nodes(), node).only();
        // A node that has been removed in the meantime has no cluster tasks to wait for.
        if (found.isEmpty()) {
            return ExitCode.SUCCESS;
        }
        var id = found.get().id();
        return new DrainWait(context, client, limit, moveVolumes).run(id, node, before);
    }
}
