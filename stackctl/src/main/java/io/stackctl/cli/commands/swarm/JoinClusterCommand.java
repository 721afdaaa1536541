package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.framework.PeriodicNotice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm join}: joins this host to a swarm, starting the daemon if necessary. */
@Command(
        description = "Join a swarm as a node and/or manager",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm join --token SWMTKN-1-... 192.168.1.10:2377",
            "",
            "To get the complete command, run stackctl swarm join-token worker on a manager."
        })
public final class JoinClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final DaemonOptions daemon = new DaemonOptions();

    @Mixin
    private final AddressOptions address = new AddressOptions();

    @Option(names = "--token", required = true, paramLabel = "TOKEN", description = "Token for entry into the swarm")
    private String token = "";

    @Parameters(
            arity = "1..*",
            paramLabel = "HOST:PORT",
            description = "Addresses of one or more managers; the first that responds is used")
    private List<String> managers = new ArrayList<>();

    @Mixin
    private final DataPathOptions dataPath = new DataPathOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public JoinClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        address.check();
        try (var connection = daemon.connectOrStart(context)) {
            var client = connection.client();
            if (connection.started()
                    && client.status().active()
                    && client.status().reply().getProblem().isEmpty()) {
                context.printLine("The daemon was restarted: node "
                        + client.status().reply().getNodeId() + " is back in its swarm.");
                return ExitCode.SUCCESS.number();
            }
            var joined = accept.submit(context, "this node did not join", accepted -> join(client, accepted));
            joined.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
            context.printLine("This node joined a swarm as a " + (joined.manager() ? "manager." : "worker."));
        }
        return ExitCode.SUCCESS.number();
    }

    private SwarmClient.JoinResult join(ClusterClient client, List<String> accepted) throws ClusterException {
        try (var _ = new PeriodicNotice(
                context,
                Limits.JOIN_NOTICE_DELAY,
                waited -> "waiting for " + waited.toSeconds()
                        + "s: no manager has accepted this node yet, or its connectivity to other nodes is being checked. "
                        + String.join(", ", managers)
                        + " may be unreachable, or the managers may have lost quorum; still trying")) {
            return client.swarm()
                    .join(new SwarmClient.Join(
                            token,
                            managers,
                            address.advertise,
                            address.listen,
                            address.availability,
                            dataPath.address,
                            accepted));
        }
    }
}
