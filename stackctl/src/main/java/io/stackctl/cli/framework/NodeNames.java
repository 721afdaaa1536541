package io.stackctl.cli.framework;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodesNamed;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of resolving node names, IDs and {@code self}: the nodes found, and an error for each unknown or ambiguous
 * name.
 */
public record NodeNames(List<Node> found, List<String> problems) {
    static final String SELF = "self";

    public NodeNames {
        found = List.copyOf(found);
        problems = List.copyOf(problems);
    }

    public static NodesNamed find(Responses.Nodes nodes, String name) {
        return NodesNamed.of(nodes.nodes(), name.equals(SELF) ? nodes.self() : name);
    }

    public static NodeNames of(Responses.Nodes nodes, List<String> names) {
        var found = new ArrayList<Node>();
        var problems = new ArrayList<String>();
        for (var name : names) {
            var matches = find(nodes, name);
            matches.only()
                    .ifPresentOrElse(
                            found::add, () -> problems.add(matches.ambiguity().orElse("no such node: " + name)));
        }
        return new NodeNames(found, problems);
    }

    /** Fails with the collected errors. Call it after printing the nodes that were found. */
    public void failOnErrors(CommandContext context) throws CommandException {
        if (!problems.isEmpty()) {
            context.terminal().flush();
            throw CommandException.error(String.join("\n", problems));
        }
    }
}
