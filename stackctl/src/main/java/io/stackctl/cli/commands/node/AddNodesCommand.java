package io.stackctl.cli.commands.node;

import io.stackctl.cli.commands.doctor.DoctorCommand;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.provision.FirewallOptions;
import io.stackctl.cli.provision.NodeSetup;
import io.stackctl.cli.provision.PackageOptions;
import io.stackctl.cli.provision.PlanOptions;
import io.stackctl.cli.provision.ReplaceOptions;
import io.stackctl.cli.provision.SshSessions;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl node add}. */
@Command(
        description = "Install servers over SSH and join them to the cluster",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl node add admin@d",
            "  stackctl node add --manager root@e root@f",
            "  stackctl node add --replace node3 root@g",
            "",
            "A reinstalled host replaces its old node, and keeps that node's role and labels.",
            "Checks every host and shows a plan before it changes anything. Installs Docker Engine where it is missing, and then runs stackctl doctor. After an interruption, run the same command again."
        })
public final class AddNodesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "1..*",
            paramLabel = "HOST",
            description = "SSH login, as [USER@]HOST[:PORT]: root, or a user with passwordless sudo")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--manager", description = "Join as managers instead of workers")
    private boolean manager;

    @Mixin
    private final ReplaceOptions replace = new ReplaceOptions();

    @Option(
            names = "--interface",
            paramLabel = "INTERFACE",
            description = "Network interface for traffic between nodes (default: that of the route to the managers)")
    private String networkInterface = "";

    @Mixin
    private final FirewallOptions firewall = new FirewallOptions();

    @Mixin
    private final PackageOptions packages = new PackageOptions();

    @Mixin
    private final PlanOptions approval = new PlanOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public AddNodesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var addresses = SshSessions.parse(hosts);
        try (var cluster = context.connect();
                var logins = new SshSessions(context)) {
            context.checkChangeOverSsh(cluster);
            if (!new NodeSetup(context, logins, packages, approval, firewall, accept, networkInterface)
                    .add(cluster, addresses, manager ? Node.Role.MANAGER : Node.Role.WORKER, replace)) {
                return ExitCode.SUCCESS.number();
            }
        }
        context.printNotice("Running stackctl doctor.");
        return new DoctorCommand(context).call();
    }
}
