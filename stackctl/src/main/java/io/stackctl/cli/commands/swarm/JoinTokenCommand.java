package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.QuietOption;
import io.stackctl.cluster.Node;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm join-token}. */
@Command(
        description = "Manage join tokens",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm join-token worker",
            "  stackctl swarm join-token --rotate manager",
            "",
            "Rotating invalidates the old token. Nodes that have already joined are not affected."
        })
public final class JoinTokenCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "worker|manager", description = "Role of the nodes that join with the token")
    private String role = "";

    @Option(names = "--rotate", description = "Rotate join token")
    private boolean rotate;

    @Mixin
    private final QuietOption quiet = new QuietOption();

    public JoinTokenCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var parsedRole = switch (role) {
            case "worker" -> Node.Role.WORKER;
            case "manager" -> Node.Role.MANAGER;
            default -> throw CommandException.error("unknown role " + role);
        };
        try (var client = context.connect()) {
            var token = client.swarm().joinToken(parsedRole, rotate);
            if (quiet.quiet) {
                context.printLine(token.token());
                return ExitCode.SUCCESS.number();
            }
            if (rotate) {
                context.printLine("Successfully rotated " + role + " join token.");
                context.printLine("");
            }
            printJoin(context, parsedRole, token);
        }
        return ExitCode.SUCCESS.number();
    }

    /** Prints the join instructions in Docker's wording. */
    static void printJoin(CommandContext context, Node.Role role, SwarmClient.Token token) {
        context.printLine(
                "To add a " + role.name().toLowerCase(Locale.ROOT) + " to this swarm, run the following command:");
        context.printLine("");
        context.printLine("    stackctl swarm join --token " + token.token() + " " + token.address());
        context.printLine("");
    }
}
