package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Help;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code stackctl swarm update}. */
@Command(
        description = "Update the swarm",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm update --cert-expiry 720h",
            "  stackctl swarm update --dispatcher-heartbeat 10s",
            "  stackctl swarm update --autolock",
            "  stackctl swarm update --advertise-addr 192.0.2.7",
            "  stackctl swarm update --data-path-port 7789",
            "",
            "The address options and --published-ports apply only to the node whose daemon receives the "
                    + "command. Run it on that node, before or after its address changes."
        })
public final class UpdateClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--task-history-limit",
            paramLabel = "COUNT",
            description = "Number of tasks to keep in each slot's history")
    private Optional<Integer> taskHistory = Optional.empty();

    @Option(
            names = "--cert-expiry",
            paramLabel = "DURATION",
            description =
                    "Validity period for node certificates, e.g. 720h; applies from each certificate's next renewal")
    private Optional<Duration> certificateLifetime = Optional.empty();

    @Option(
            names = "--dispatcher-heartbeat",
            paramLabel = "DURATION",
            description = "Time without a heartbeat after which a node is marked down, e.g. 10s")
    private Optional<Duration> nodeDownAfter = Optional.empty();

    @Option(
            names = "--autolock",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Change manager autolocking setting")
    private Optional<Boolean> autolock = Optional.empty();

    @Option(
            names = "--volume-failover",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "When a node is lost or drained, start its tasks elsewhere with empty volumes (true), "
                    + "or let them wait for their data (false). Unrelated to the failover of standbys")
    private Optional<Boolean> volumeFailover = Optional.empty();

    @Option(
            names = "--log-rotation",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description = "Rotate the logs of new tasks, unless their service or their engine configures logging")
    private Optional<Boolean> logRotation = Optional.empty();

    @Option(
            names = "--image-cleanup",
            arity = "0..1",
            fallbackValue = "true",
            paramLabel = "true|false",
            description =
                    "When a node is low on disk space, remove the images that it pulled and no retained revision uses")
    private Optional<Boolean> imageCleanup = Optional.empty();

    @Mixin
    private final ExternalAuthorityOption externalCa = new ExternalAuthorityOption();

    @Mixin
    private final DataPathSettings dataPathSettings = new DataPathSettings();

    @Mixin
    private final LocalNodeOptions localNode = new LocalNodeOptions();

    @Mixin
    private final SnapshotOptions snapshots = new SnapshotOptions();

    public UpdateClusterCommand(CommandContext context) {
        this.context = context;
        this.spec = CommandSpec.create();
    }

    @Override
    public Integer call() throws Exception {
        if (hasNoOptions()) {
            Help.print(context, spec.commandLine());
            return ExitCode.SUCCESS.number();
        }
        snapshots.check();
        dataPathSettings.check();
        if (localNode.isSpecified()) {
            return updateLocalNode();
        }
        try (var client = context.connect()) {
            var unlockKey = client.swarm()
                    .update(new SwarmClient.Update(
                            taskHistory,
                            nodeDownAfter,
                            certificateLifetime,
                            autolock,
                            externalCa.isSpecified() ? Optional.of(externalCa.authorities()) : Optional.empty(),
                            dataPathSettings.port,
                            dataPathSettings.range,
                            dataPathSettings.wireguardPort,
                            volumeFailover,
                            logRotation,
                            imageCleanup));
            context.printLine("Swarm updated.");
            if (unlockKey.isPresent()) {
                UnlockKeyCommand.printUnlock(context, unlockKey.get());
            }
        }
        return ExitCode.SUCCESS.number();
    }

    private int updateLocalNode() throws Exception {
        if (changesSwarm()) {
            throw CommandException.error(
                    "--advertise-addr, --listen-addr, --data-path-addr, --manager-addr and --published-ports "
                            + "apply only to this node: pass swarm-wide options in a separate command");
        }
        try (var client = context.connectToHost()) {
            var address = client.swarm().updateLocalNode(localNode.toRequest());
            if (!localNode.publishedPortMode().isEmpty()) {
                context.printLine("This node now routes published ports with " + localNode.publishedPortMode() + ".");
            }
            if (!localNode.changesAddress()) {
                return ExitCode.SUCCESS.number();
            }
            context.printLine(
                    address.startsWith(":")
                            ? "This node is now reachable at the source address of its connections, on port "
                                    + address.substring(1) + "."
                            : "This node is now reachable at " + address + ".");
        }
        return ExitCode.SUCCESS.number();
    }

    private boolean hasNoOptions() {
        return !changesSwarm() && !localNode.isSpecified() && !snapshots.isSpecified();
    }

    private boolean changesSwarm() {
        return taskHistory.isPresent()
                || certificateLifetime.isPresent()
                || nodeDownAfter.isPresent()
                || autolock.isPresent()
                || volumeFailover.isPresent()
                || logRotation.isPresent()
                || imageCleanup.isPresent()
                || externalCa.isSpecified()
                || dataPathSettings.isSpecified();
    }
}
