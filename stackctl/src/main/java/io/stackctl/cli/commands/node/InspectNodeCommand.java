package io.stackctl.cli.commands.node;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import io.stackctl.cli.framework.NodeNames;
import io.stackctl.cli.listing.NodeDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl node inspect}. */
@Command(
        description = "Display detailed information on one or more nodes",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl node inspect --pretty self", "  stackctl node inspect --format '{{.Status.Addr}}' worker1"
        })
public final class InspectNodeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "1..*",
            paramLabel = "self|NODE",
            description = "Node IDs or hostnames, or self for the current node")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectNodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        try (var client = context.connect()) {
            var nodes = client.nodes();
            var lookup = NodeNames.of(nodes, names);
            context.print(options.print(
                    lookup.found(), node -> NodeDetails.of(node, nodes), node -> NodeDetails.pretty(node, nodes)));
            lookup.failOnErrors(context);
        }
        return ExitCode.SUCCESS.number();
    }
}
