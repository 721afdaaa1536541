package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.Node;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl cluster recover}: the equivalent of Docker's {@code swarm init --force-new-cluster}. */
@Command(
        description = "Recover from loss of quorum by making this node the only manager",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster recover",
            "",
            "Run it on the manager that stayed up longest. Stacks, secrets, workers and running "
                    + "containers are kept.",
            "The other managers are removed from the cluster and must not be restarted with their old data.",
            "The command is refused while a quorum of managers responds."
        })
public final class RecoverClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final DaemonOptions daemon = new DaemonOptions();

    public RecoverClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var connection = daemon.connectOrStart(context)) {
            recover(context, connection.client());
        }
        return ExitCode.SUCCESS.number();
    }

    static void recover(CommandContext context, ClusterClient client) throws ClusterException {
        var recovered = client.disasterRecovery().recover();
        context.printLine("Cluster " + recovered.cluster() + " recovered: current node (" + recovered.node()
                + ") is now its only manager.");
        context.printLine("");
        RemovedManagersNotice.printNotice(context, recovered.removedManagers());
        JoinTokenCommand.printJoin(context, Node.Role.WORKER, recovered.workerToken());
        context.printLine("To add a manager to this swarm, run 'stackctl swarm join-token manager' and follow the"
                + " instructions.");
        context.printLine("");
    }
}
