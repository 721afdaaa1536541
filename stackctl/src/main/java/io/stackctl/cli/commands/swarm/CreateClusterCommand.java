package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.commands.doctor.DoctorCommand;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.provision.FirewallOptions;
import io.stackctl.cli.provision.NodeSetup;
import io.stackctl.cli.provision.PackageOptions;
import io.stackctl.cli.provision.PlanOptions;
import io.stackctl.cli.provision.SshSessions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl cluster create}. */
@Command(
        description = "Install servers over SSH, form a cluster of managers, and create a context for it",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster create prod root@a root@b root@c",
            "  stackctl cluster create prod admin@a --open-ports nodes,80,443",
            "  stackctl cluster create staging admin@host:2222 --package ~/Downloads",
            "",
            "Checks every host and shows a plan before it changes anything. Installs Docker Engine where it is missing, and then runs stackctl doctor. After an interruption, run the same command again."
        })
public final class CreateClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the new context")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "HOST",
            description = "SSH login, as [USER@]HOST[:PORT]: root, or a user with passwordless sudo")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--interface",
            paramLabel = "INTERFACE",
            description =
                    "Network interface for traffic between nodes (default: a shared private network, otherwise that of the default route)")
    private String networkInterface = "";

    @Mixin
    private final FirewallOptions firewall = new FirewallOptions();

    @Mixin
    private final PackageOptions packages = new PackageOptions();

    @Mixin
    private final PlanOptions approval = new PlanOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public CreateClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var logins = new SshSessions(context)) {
            if (!new NodeSetup(context, logins, packages, approval, firewall, accept, networkInterface)
                    .create(name, SshSessions.parse(hosts))) {
                return ExitCode.SUCCESS.number();
            }
        }
        context.printNotice("The cluster and the context " + name + " are set up. Running stackctl doctor.");
        int code = new DoctorCommand(context.inContext(name)).call();
        if (context.contexts().selectsOtherThan(name)) {
            context.printNotice("The current context is still "
                    + context.contexts().current() + ". To use the new cluster, run: stackctl context use " + name);
        }
        context.printNotice(nextSteps(hosts.size()));
        return code;
    }

    static String nextSteps(int hostCount) {
        return "Next, run `stackctl deploy --project` in a Compose project, and set up backups with `stackctl backup repository add`."
                + " The guide is docs/guides/" + (hostCount == 1 ? "one-server.md." : "production.md.");
    }
}
