package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.PeriodicNotice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An SSH connection to a host, and the facts collected from that host before any change. */
record Host(RemoteShell shell, HostFacts facts) {
    /** The node label that tells {@code cluster upgrade} how to log in. */
    static final String SSH_LABEL = "stackctl.ssh";

    String name() {
        return shell.address().destination();
    }

    /** Whether the package is installed and the daemon has been started from it. */
    boolean isRunning(PackageFile file) {
        return facts.installedVersion().equals(file.version().text()) && facts.isDaemonCurrent();
    }

    void install(CommandContext context, PackageFile file) throws CommandException, InterruptedException {
        context.printNotice(name() + ": uploading " + file.path().getFileName());
        try (var _ = new PeriodicNotice(
                context,
                Limits.NOTICE_DELAY,
                waited -> name() + ": still working after " + waited.toSeconds()
                        + "s; see /var/log/stackctl-install.log there")) {
            shell.upload(file.path());
            context.printNotice(name() + ": installing");
            var _ = shell.run(List.of("install_node", file.version().text(), file.sha256()));
            var _ = shell.run(List.of("await_daemon"));
        }
    }

    void saveSshLabel(ClusterClient cluster, String node) throws ClusterException, InterruptedException {
        var label = new TreeMap<>(Map.of(SSH_LABEL, shell.address().toString()));
        var _ = cluster.swarm()
                .update(node, new SwarmClient.NodeUpdate(Optional.empty(), Optional.empty(), label, List.of()));
    }
}
