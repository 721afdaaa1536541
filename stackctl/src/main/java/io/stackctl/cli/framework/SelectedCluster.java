package io.stackctl.cli.framework;

import io.stackctl.cli.client.ChangeTarget;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.HostAddress;
import java.util.List;
import java.util.Optional;

/** The cluster that a command's options and variables select, as the target of its changes. */
final class SelectedCluster implements ChangeTarget {
    private final CommandContext context;
    private final ClusterClient client;
    private final List<HostAddress> hosts;
    private final boolean anyNode;
    private final String name;
    private boolean compared;
    private Optional<String> mismatch = Optional.empty();

    /** @param anyNode whether the command acts on the whole cluster, rather than on the daemon's own host */
    SelectedCluster(CommandContext context, ClusterClient client, boolean anyNode) throws CommandException {
        this.context = context;
        this.client = client;
        this.hosts = context.hosts();
        this.anyNode = anyNode;
        this.name = context.clusterName() + (context.contextName().isPresent() ? " (" + hosts.getFirst() + ")" : "");
    }

    @Override
    public synchronized Optional<String> objection() {
        var globals = context.globals();
        if (globals.selectsCluster(context.environment()) || globals.usesDockerEngine) {
            return Optional.empty();
        }
        if (!compared) {
            try {
                mismatch = new DockerSelection(context, client, hosts, anyNode).mismatch();
                compared = true;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return Optional.of("interrupted: nothing was changed");
            }
        }
        return mismatch.map(variable -> variable + ", but this command would change cluster " + name
                + "; nothing was changed\n"
                + "Docker's variables choose only the engine that builds images. Select the cluster with --context,"
                + " --host, STACKCTL_CONTEXT or STACKCTL_HOST, or unset the variable");
    }

    @Override
    public void onChange() {
        if (context.globals().shouldNameCluster()) {
            context.printNotice("Cluster: " + name);
        }
    }
}
