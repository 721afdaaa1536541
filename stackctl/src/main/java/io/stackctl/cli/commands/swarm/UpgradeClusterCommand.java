package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.commands.backup.PassphraseOption;
import io.stackctl.cli.commands.doctor.DoctorCommand;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.provision.ClusterUpgrade;
import io.stackctl.cli.provision.PackageOptions;
import io.stackctl.cli.provision.PlanOptions;
import io.stackctl.cli.provision.SshSessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl cluster upgrade}. */
@Command(
        description = "Back up the cluster and upgrade its nodes over SSH, one at a time",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster upgrade",
            "  stackctl cluster upgrade root@a root@b root@c --package ~/Downloads",
            "",
            "Containers keep running. The command waits for a healthy cluster after each node, stops at the first problem, and then runs stackctl doctor. Run it again to continue."
        })
public final class UpgradeClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..*",
            paramLabel = "HOST",
            description =
                    "SSH login of a node, as [USER@]HOST[:PORT] (default: the login that last installed it, from its stackctl.ssh label)")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--backup",
            paramLabel = "FILE",
            description = "File for the backup (default: stackctl-TIME.backup in the current directory)")
    private String backup = "";

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for a healthy cluster after each node (default: 3m)")
    private Duration timeout = Duration.ofMinutes(3);

    @Mixin
    private final PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    private final PackageOptions packages = new PackageOptions();

    @Mixin
    private final PlanOptions approval = new PlanOptions();

    public UpgradeClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var logins = new SshSessions(context)) {
            var upgrade = new ClusterUpgrade(context, logins, packages, approval, timeout);
            if (!upgrade.run(
                    SshSessions.parse(hosts), () -> new BackupClusterCommand(context).write(backup, passphrase))) {
                return ExitCode.SUCCESS.number();
            }
        }
        context.printNotice("Running stackctl doctor.");
        return new DoctorCommand(context).call();
    }
}
