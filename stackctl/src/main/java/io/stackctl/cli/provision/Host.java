package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.PeriodicNotice;
import io.stackctl.cluster.Node;
import io.stackctl.wire.HostLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An SSH connection to a host, and the facts collected from that host before any change. */
record Host(RemoteShell shell, HostFacts facts) {
    static final String ACCESS_STEP = "add the user to the docker group, for access to the daemon without sudo";

    boolean is(Node node) {
        return facts.nodeId().equals(node.id().value());
    }

    String name() {
        return shell.address().destination();
    }

    /** Whether the package is installed and the daemon has been started from it. */
    boolean isRunning(PackageFile file) {
        return hasVersionOf(file) && hasKindOf(file) && facts.isDaemonCurrent();
    }

    private boolean hasVersionOf(PackageFile file) {
        return facts.installedVersion().equals(file.version().text());
    }

    /** Whether the installed package and this one both include Java, or both use the host's. */
    boolean hasKindOf(PackageFile file) {
        return facts.usesHostJava() == file.usesHostJava();
    }

    /** Whether a new host needs no package. The carried one is only a default, so it replaces no package of its version. */
    boolean keepsPackage(PackageFile file) {
        return !facts.isMember() && hasVersionOf(file) && (hasKindOf(file) || file.isCarried());
    }

    void install(CommandContext context, PackageFile file) throws CommandException, InterruptedException {
        // On a running node, the package also serves DNS during the restart.
        boolean needsPackage = !keepsPackage(file);
        try (var _ = new PeriodicNotice(
                context,
                Limits.NOTICE_DELAY,
                waited -> name() + ": still working after " + waited.toSeconds()
                        + "s; see /var/log/stackctl-install.log there")) {
            if (needsPackage) {
                context.printNotice(name() + ": uploading " + file.path().getFileName());
                shell.upload(file.path());
            }
            context.printNotice(name() + ": installing");
            var _ = shell.run(
                    List.of("install_node", file.version().text(), needsPackage ? file.sha256() : "installed"));
            var _ = shell.run(List.of("await_daemon"));
        }
    }

    /** Also true for a worker, which can be promoted without a login. */
    boolean needsAccess() {
        return shell.usesSudo() && !facts.userHasAccess();
    }

    /** Only warns about a failure, as for a user from LDAP, because the node works without this. */
    void grantAccess(CommandContext context) throws InterruptedException {
        if (!needsAccess()) {
            return;
        }
        try {
            shell.grantAccess();
        } catch (CommandException failure) {
            context.printNotice("WARNING: " + failure.getMessage()
                    + "; contexts cannot use this host until the user is in its docker group");
        }
    }

    void addUfwRules(List<String> rules) throws CommandException, InterruptedException {
        if (!rules.isEmpty()) {
            var _ = shell.run(
                    Stream.concat(Stream.of("add_ufw_rules"), rules.stream()).toList());
        }
    }

    /**
     * Saves how clients reach the node, and adds those of {@code inherited} that it lacks. An address label stays as the
     * operator may have edited it, unless {@code isNewHost}: a restored node has the labels of a former host.
     */
    void saveLabels(ClusterClient cluster, String id, Map<String, String> inherited, boolean isNewHost)
            throws ClusterException, InterruptedException {
        var labels = new TreeMap<>(inherited);
        labels.put(HostLabels.ADDRESS, shell.hostName());
        for (var node : cluster.nodes().nodes()) {
            if (node.id().value().equals(id) && !isNewHost) {
                labels.keySet().removeAll(node.labels().keySet());
            }
        }
        labels.put(HostLabels.SSH, shell.address().toString());
        var _ = cluster.swarm()
                .update(id, new SwarmClient.NodeUpdate(Optional.empty(), Optional.empty(), labels, List.of()));
    }
}
