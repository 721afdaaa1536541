package io.stackctl.cli.commands.network;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RemovalOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl network rm}. Each network is removed independently. */
@Command(
        description = "Remove one or more networks that no service uses",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl network rm traefik-public"})
public final class RemoveNetworksCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "NETWORK", description = "Network names or IDs")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-f", "--force"},
            description = "Do not error if the network does not exist")
    private boolean force;

    public RemoveNetworksCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var targets = new ArrayList<>(names);
            if (force) {
                targets.removeAll(client.networks().inspect(names).notFound());
            }
            if (!targets.isEmpty()) {
                RemovalOutput.printResult(context, client.networks().remove(targets));
            }
        }
        return ExitCode.SUCCESS.number();
    }
}
