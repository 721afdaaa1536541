package io.stackctl.cli.commands.network;

import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import io.stackctl.cli.listing.NetworkDetails;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.spec.NetworkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl network inspect}. */
@Command(
        description = "Display detailed information on one or more networks and what is attached to them",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl network inspect --pretty traefik-public",
            "  stackctl network inspect -f '{{range .IPAM.Config}}{{.Subnet}}{{end}}' traefik-public"
        })
public final class InspectNetworkCommand implements Callable<Integer> {
    private static final List<String> ENGINE_NETWORKS = List.of("bridge", "host", "none", "docker_gwbridge");

    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "NETWORK", description = "Network names or IDs")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-v", "--verbose"},
            description = "Also show the attached services and their tasks")
    private boolean verbose;

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectNetworkCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        try (var client = context.connect()) {
            var response = client.networks().inspect(names);
            context.print(options.print(
                    response.networks(),
                    network -> NetworkDetails.of(network, verbose),
                    network -> NetworkDetails.pretty(network)));
            if (!response.notFound().isEmpty()) {
                context.terminal().flush();
                var known = client.networks().list().stream()
                        .map(NetworkState::name)
                        .toList();
                throw CommandException.error(String.join(
                        "\n",
                        response.notFound().stream()
                                .map(name -> notFoundMessage(name, known))
                                .toList()));
            }
        }
        return ExitCode.SUCCESS.number();
    }

    private static String notFoundMessage(String name, List<String> known) {
        if (ENGINE_NETWORKS.contains(name)) {
            return "network " + name + " is not a cluster network: each host has its own; run 'docker network inspect "
                    + name + "' on that host";
        }
        if (name.equals(NetworkSpec.INGRESS)) {
            return "network ingress not found: the cluster creates it when a service without a network of its "
                    + "own first publishes a port";
        }
        return "network " + name + " not found"
                + Suggestion.nearest(name, known)
                        .map(suggestion -> " (did you mean " + suggestion + "?)")
                        .orElse("");
    }
}
