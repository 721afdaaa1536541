package io.stackctl.cli.commands.network;

import io.stackctl.cli.client.NetworkClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.commands.service.LogsCommand;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.listing.Filters;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stackctl network prune}. A stack's networks are removed only with the stack. */
@Command(
        description = "Remove all networks that are not part of a stack and not used by any service",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl network prune --force --filter label=team=a"})
public final class PruneNetworksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(
            names = {"-f", "--force"},
            description = "Do not prompt for confirmation")
    private boolean force;

    @Option(
            names = "--filter",
            paramLabel = "NAME=VALUE",
            description = "Filter networks: until=TIME, label=KEY=VALUE or label!=KEY=VALUE")
    private List<String> flags = new ArrayList<>();

    public PruneNetworksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var filters = Filters.parse(flags, "label", "label!", "until");
        var until = until(filters);
        if (!force && !confirmed()) {
            return ExitCode.SUCCESS.number();
        }
        try (var client = context.connect()) {
            var networks = client.networks();
            remove(
                    networks,
                    networks.list().stream()
                            .filter(network ->
                                    !network.used() && network.stackName().isEmpty() && !network.ingress())
                            .filter(network -> filters.allLabelsMatch("label", network.labels())
                                    && filters.noLabelMatches("label!", network.labels())
                                    && network.createdAt().isBefore(until))
                            .toList());
        }
        return ExitCode.SUCCESS.number();
    }

    /** If there are several {@code until} filters, returns the earliest time, which removes the fewest networks. */
    private Instant until(Filters filters) throws CommandException {
        var until = Instant.MAX;
        for (var value : filters.values("until")) {
            until = LogsCommand.parseTime(value, context.clock().instant())
                    .filter(until::isAfter)
                    .orElse(until);
        }
        return until;
    }

    private boolean confirmed() throws CommandException {
        context.print("WARNING! This will remove all networks that are not part of a stack and not used by any "
                + "service.\nThis affects " + context.describeCluster()
                + ".\nAre you sure you want to continue? [y/N] ");
        context.terminal().flush();
        try {
            var line = new BufferedReader(
                            new InputStreamReader(context.terminal().in(), StandardCharsets.UTF_8))
                    .readLine();
            return line != null && line.strip().equalsIgnoreCase("y");
        } catch (IOException failure) {
            throw CommandException.error("cannot read the confirmation: " + FileErrors.reason(failure));
        }
    }

    /** Ignores failures, because a service may have attached to a network since it was listed. */
    private void remove(NetworkClient networks, List<NetworkState> unused)
            throws ClusterException, InterruptedException {
        if (unused.isEmpty()) {
            return;
        }
        var names = new TreeMap<String, String>();
        unused.forEach(network -> names.put(network.id(), network.name()));
        var removed = new ArrayList<String>();
        for (var result : networks.remove(List.copyOf(names.keySet()))) {
            if (!result.hasError()) {
                removed.add(names.getOrDefault(result.getNameOrId(), result.getNameOrId()));
            }
        }
        Collections.sort(removed);
        if (!removed.isEmpty()) {
            context.printLine("Deleted Networks:\n" + String.join("\n", removed) + "\n");
        }
    }
}
