package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.provision.FirewallOptions;
import io.stackctl.cli.provision.NodeSetup;
import io.stackctl.cli.provision.PackageOptions;
import io.stackctl.cli.provision.PlanOptions;
import io.stackctl.cli.provision.SshSessions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code cluster restore --install}. */
final class RestoreHostOptions {
    @Option(
            names = "--install",
            paramLabel = "HOST",
            split = ",",
            description =
                    "Install these servers over SSH, as cluster create does, and restore with them as the managers")
    List<String> logins = new ArrayList<>();

    @Option(
            names = "--new-context",
            paramLabel = "NAME",
            description = "Name of the context that --install creates (default: restored, or drill with --read-only)")
    private Optional<String> contextName = Optional.empty();

    @Option(
            names = "--interface",
            paramLabel = "INTERFACE",
            description = "Network interface for traffic between the installed servers (default: as in cluster create)")
    private String networkInterface = "";

    @Mixin
    private final FirewallOptions firewall = new FirewallOptions();

    @Mixin
    private final PackageOptions packages = new PackageOptions();

    @Mixin
    private final PlanOptions approval = new PlanOptions();

    /** Without hosts, an ignored {@code --dry-run} would restore for real. */
    void check() throws CommandException {
        var _ = SshSessions.parse(logins);
        boolean hasSetupOption = contextName.isPresent()
                || !networkInterface.isEmpty()
                || firewall.isSpecified()
                || packages.isSpecified()
                || approval.isSpecified();
        if (logins.isEmpty() && hasSetupOption) {
            throw CommandException.error(
                    "--new-context, --interface, --open-ports, --package, --sha256, --yes and --dry-run need --install");
        }
    }

    /** A drill must not take the name that a real restore will need. */
    String contextName(boolean drill) {
        return contextName.orElse(drill ? "drill" : "restored");
    }

    /** Returns false after a dry run. */
    boolean install(CommandContext context, String newContext, NodeSetup.Initializer restore)
            throws CommandException, ClusterException, InterruptedException {
        try (var sessions = new SshSessions(context)) {
            return new NodeSetup(context, sessions, packages, approval, firewall, new AcceptOption(), networkInterface)
                    .restore(newContext, SshSessions.parse(logins), restore);
        }
    }
}
