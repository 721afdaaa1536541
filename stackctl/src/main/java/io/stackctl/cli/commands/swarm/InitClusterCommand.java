package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.Node;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.InitClusterRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stackctl swarm init}: creates a cluster on this host, starting the daemon if necessary. */
@Command(
        description = "Initialize a swarm with this node as its first manager",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm init",
            "  stackctl swarm init --advertise-addr 192.168.1.10 --data-dir /srv/stackctl",
            "  stackctl swarm init --autolock",
            "",
            "Starts the daemon unless one is already running, for example under systemd.",
            "With --autolock, a restarted manager cannot read its data or start tasks until you run "
                    + "stackctl swarm unlock."
        })
public final class InitClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final DaemonOptions daemon = new DaemonOptions();

    @Mixin
    private final AddressOptions address = new AddressOptions();

    @Option(
            names = "--default-addr-pool",
            split = ",",
            paramLabel = "CIDR",
            description = "Address pools from which network subnets are allocated, in CIDR format")
    private List<String> addressPools = new ArrayList<>();

    @Option(
            names = "--default-addr-pool-mask-length",
            paramLabel = "LENGTH",
            description = "Prefix length of the subnets allocated from the address pools (default: 24)")
    private int poolPrefix = 24;

    @Option(
            names = "--task-history-limit",
            paramLabel = "COUNT",
            description = "Number of tasks to keep in each slot's history (default: 5)")
    private int taskHistory = 5;

    @Option(
            names = "--cert-expiry",
            paramLabel = "DURATION",
            description = "Validity period for node certificates (default: 2160h)")
    private Optional<Duration> certificateLifetime = Optional.empty();

    @Option(
            names = "--dispatcher-heartbeat",
            paramLabel = "DURATION",
            description = "Time without a heartbeat after which a node is marked down (default: 5s)")
    private Optional<Duration> nodeDownAfter = Optional.empty();

    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            description = "Root CA certificate to use, in PEM format (default: generate a new root CA)")
    private String caCertFile = "";

    @Option(names = "--ca-key", paramLabel = "FILE", description = "Private key for --ca-cert, in PEM format")
    private String caKeyFile = "";

    @Option(
            names = "--autolock",
            description = "Enable manager autolocking (requiring an unlock key to start a stopped manager)")
    private boolean autolock;

    @Mixin
    private final ExternalAuthorityOption externalCa = new ExternalAuthorityOption();

    @Mixin
    private final SnapshotOptions snapshots = new SnapshotOptions();

    @Mixin
    private final DataPathOptions dataPath = new DataPathOptions();

    @Mixin
    private final DataPathSettings dataPathSettings = new DataPathSettings();

    @Option(
            names = "--force-new-cluster",
            description =
                    "Recover from loss of quorum by making this node the only manager (same as stackctl cluster recover)")
    private boolean forceNewCluster;

    public InitClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        check();
        if (forceNewCluster) {
            return recover();
        }
        var request = InitClusterRequest.newBuilder()
                .setAdvertiseAddress(address.advertise)
                .setListenAddress(address.listen)
                .addAllAddressPools(addressPools)
                .setPoolPrefix(poolPrefix)
                .setTaskHistory(taskHistory)
                .setAvailability(address.availability)
                .setCertificateLifeSeconds(
                        certificateLifetime.map(Duration::toSeconds).orElse(0L))
                .setNodeDownAfterMillis(nodeDownAfter.map(Duration::toMillis).orElse(0L))
                .setRoot(ExternalAuthorityOption.readFile(caCertFile, "root certificate"))
                .setRootKey(ExternalAuthorityOption.readFile(caKeyFile, "root key"))
                .setAutolock(autolock)
                .addAllExternals(externalCa.authorities().stream()
                        .map(TrustCodec::toMessage)
                        .toList())
                .setDataPathAddress(dataPath.address)
                .setDataPathPort(dataPathSettings.port.orElse(0))
                .setDataPathRange(dataPathSettings.range)
                .setWireguardPort(dataPathSettings.wireguardPort.orElse(0))
                .build();
        try (var connection = daemon.connectOrStart(context)) {
            var client = connection.client();
            if (connection.started() && client.status().active()) {
                context.printLine("The daemon was restarted: node "
                        + client.status().reply().getNodeId() + " is back in its swarm.");
                return ExitCode.SUCCESS.number();
            }
            var created = client.initCluster(request);
            context.printLine("Swarm initialized: current node (" + created.getNodeId() + ") is now a manager.");
            context.printLine("");
            JoinTokenCommand.printJoin(
                    context, Node.Role.WORKER, new SwarmClient.Token(created.getWorkerToken(), created.getAddress()));
            context.printLine("To add a manager to this swarm, run 'stackctl swarm join-token manager' and follow the"
                    + " instructions.");
            context.printLine("");
            if (!created.getUnlockKey().isEmpty()) {
                UnlockKeyCommand.printUnlock(context, created.getUnlockKey());
                context.printLine("");
                context.printLine(
                        "A restarted manager starts no tasks until it is unlocked. If all managers reboot, the swarm "
                                + "waits for the key.");
            }
        }
        return ExitCode.SUCCESS.number();
    }

    /** Applies any address options first, because the host's address may have changed. */
    private int recover() throws Exception {
        try (var connection = daemon.connectOrStart(context)) {
            var client = connection.client();
            if (!(address.advertise + address.listen + dataPath.address).isEmpty()) {
                var _ = client.swarm()
                        .updateLocalNode(new SwarmClient.LocalNodeUpdate(
                                address.advertise, address.listen, "", "", dataPath.address));
            }
            RecoverClusterCommand.recover(context, client);
        }
        return ExitCode.SUCCESS.number();
    }

    private void check() throws CommandException {
        externalCa.authorities();
        address.check();
        snapshots.check();
        dataPathSettings.check();
        if (caCertFile.isEmpty() && (!caKeyFile.isEmpty() || externalCa.isSpecified())) {
            throw CommandException.error(
                    caKeyFile.isEmpty()
                            ? "--external-ca requires --ca-cert, the root certificate of the external CA"
                            : "--ca-key requires --ca-cert");
        }
        if (!caCertFile.isEmpty() && caKeyFile.isEmpty() && !externalCa.isSpecified()) {
            throw CommandException.error("--ca-cert requires --ca-key, or an --external-ca that holds the key");
        }
    }
}
