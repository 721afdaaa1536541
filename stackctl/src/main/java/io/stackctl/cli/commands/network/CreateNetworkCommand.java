package io.stackctl.cli.commands.network;

import io.stackctl.cli.flags.FlagException;
import io.stackctl.cli.flags.NetworkDraft;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.spec.NetworkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl network create}. */
@Command(
        description = "Create an overlay network that several stacks can share, and print its ID",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl network create --driver overlay --attachable traefik-public",
            "  stackctl network create --subnet 10.70.0.0/24 --internal backend",
            "",
            "To use the network in a stack, declare it in the compose file with 'external: true'."
        })
public final class CreateNetworkCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NETWORK", description = "Name of the network")
    private String name = "";

    @Option(
            names = {"-d", "--driver"},
            paramLabel = "DRIVER",
            description = "Network driver; only overlay is supported (default: overlay)")
    private String driver = "overlay";

    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            description = "Network scope; only swarm is supported (default: swarm)")
    private String scope = "swarm";

    @Option(names = "--attachable", description = "Enable manual container attachment")
    private boolean attachable;

    @Option(names = "--internal", description = "Restrict external access to the network")
    private boolean internal;

    @Option(names = "--ipv6", description = "Also assign IPv6 addresses to containers")
    private boolean ipv6;

    @Option(
            names = "--subnet",
            paramLabel = "SUBNET",
            split = ",",
            description = "Subnet in CIDR format, e.g. 10.70.0.0/24; with --ipv6, you can add an IPv6 subnet, e.g. "
                    + "fd00:1:2:3::/64")
    private List<String> subnets = new ArrayList<>();

    @Option(
            names = "--gateway",
            paramLabel = "ADDRESS",
            split = ",",
            description = "IPv4 gateway address used by the first node on the network")
    private List<String> gateways = new ArrayList<>();

    @Option(
            names = "--ip-range",
            paramLabel = "SUBNET",
            split = ",",
            description = "Allocate container addresses from this sub-range of the subnet")
    private List<String> ranges = new ArrayList<>();

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Set metadata on a network")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = {"-o", "--opt"},
            paramLabel = "KEY=VALUE",
            description = "Set driver-specific options, e.g. com.docker.network.driver.mtu=1400, or encrypted to "
                    + "encrypt traffic between nodes even if no node has a public address")
    private List<String> options = new ArrayList<>();

    @Mixin
    private final UnsupportedNetworkOptions unsupported = new UnsupportedNetworkOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public CreateNetworkCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        unsupported.check();
        if (!driver.equals("overlay") || !scope.equals("swarm")) {
            throw CommandException.error(
                    "cluster networks support only --driver overlay and --scope swarm, which are the defaults; "
                            + "use 'docker network create' for other networks, which are local to one host");
        }
        var spec = spec();
        try (var client = context.connect()) {
            var created = accept.submit(context, accepted -> client.networks().create(spec, accepted));
            context.printLine(created.id());
            created.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
        }
        return ExitCode.SUCCESS.number();
    }

    private NetworkSpec spec() throws CommandException {
        try {
            return new NetworkSpec(
                    name,
                    driver,
                    NetworkDraft.options(options),
                    internal,
                    attachable,
                    NetworkDraft.pairs(labels),
                    NetworkDraft.pools(NetworkDraft.ipv4Subnets(subnets), gateways, ranges),
                    NetworkDraft.ipv6(ipv6, subnets));
        } catch (FlagException invalid) {
            throw CommandException.error(String.valueOf(invalid.getMessage()));
        }
    }
}
