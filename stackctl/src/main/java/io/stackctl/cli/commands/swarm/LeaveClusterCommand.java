package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.framework.PeriodicNotice;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code stackctl swarm leave}. The daemon decides whether the node can leave safely; if not, it refuses with the same
 * messages as Docker.
 */
@Command(
        description = "Leave the swarm",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm leave",
            "  stackctl swarm leave --force",
            "",
            "When the last manager leaves, all swarm state is deleted, including stacks, secrets and "
                    + "configs. Named volumes are kept."
        })
public final class LeaveClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(
            names = {"-f", "--force"},
            description = "Force this node to leave the swarm, ignoring warnings")
    private boolean force;

    public LeaveClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connectToHost();
                var _ = new PeriodicNotice(
                        context,
                        Limits.LEAVE_NOTICE_DELAY,
                        waited -> "waiting for " + waited.toSeconds()
                                + "s: this node's containers are stopping; any that are still running after one minute are killed")) {
            client.leaveCluster(force).forEach(warning -> context.printNotice("WARNING: " + warning));
        }
        context.printLine("Node left the swarm.");
        return ExitCode.SUCCESS.number();
    }
}
