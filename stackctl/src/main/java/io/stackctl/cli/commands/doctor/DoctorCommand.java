package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.DaemonHint;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.DaemonStatus;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FormatOptions;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.framework.TerminalWidth;
import io.stackctl.cli.listing.TaskRows;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.problem.Problem;
import io.stackctl.wire.Build;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl doctor}. */
@Command(
        description = "Check the host, the daemon and the cluster, and suggest fixes",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl doctor",
            "  stackctl doctor -o json",
            "",
            "Exits with code 1 if a check fails, and with code 0 if there are only warnings. It changes "
                    + "nothing. Run it as root on each node. On a terminal, it shows the problems and summarizes the other checks; in a pipe or with -o table, it prints a row for every check."
        })
public final class DoctorCommand implements Callable<Integer> {
    private static final String ACCESS_REMEDY =
            "the request was refused, which is not an outage; use a valid admin certificate, or run stackctl doctor as root on a manager";

    private final CommandContext context;

    @Mixin
    private final FormatOptions format = new FormatOptions();

    public DoctorCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var listing = new Listing(FindingRows.LAYOUT, format.output(), false);
        var findings = new ArrayList<Finding>();
        try (var client = context.connect()) {
            findings.addAll(runChecks(client));
        } catch (ClusterException failure) {
            findings.add(
                    Finding.fail("daemon", context.hideSecrets(String.valueOf(failure.getMessage())), remedy(failure)));
        }
        if (context.terminal().outIsTerminal() && !format.isSpecified()) {
            FindingSummary.lines(findings, TerminalWidth.ofOutput(context)).forEach(context::printLine);
        } else {
            boolean forPeople = context.terminal().outIsTerminal()
                    && format.output() instanceof Output.Table(var template)
                    && template.isEmpty();
            context.print(listing.print(findings.stream()
                    .map(forPeople ? FindingRows::titled : FindingRows::of)
                    .toList()));
        }
        boolean failed = findings.stream().anyMatch(finding -> finding.level() == Finding.Level.FAIL);
        return (failed ? ExitCode.ERROR : ExitCode.SUCCESS).number();
    }

    private String remedy(ClusterException failure) throws CommandException {
        boolean local = context.host() instanceof HostAddress.Unix;
        if (isRefused(failure)) {
            return local ? "run stackctl doctor as root" : ACCESS_REMEDY;
        }
        return local ? "start the daemon: " + DaemonHint.ofThisHost().command() : "run stackctl doctor on that host";
    }

    private static boolean isRefused(ClusterException failure) {
        return failure.reason() == ClusterException.Reason.REFUSED;
    }

    /**
     * Only a missing response suggests an outage. Other failures must not suggest {@code cluster recover}, which would
     * remove the healthy managers of a responsive cluster.
     */
    static Finding ofFailure(ClusterException failure) {
        var message = String.valueOf(failure.getMessage());
        return switch (failure.reason()) {
            case TRY_AGAIN, TIMEOUT ->
                Finding.fail(
                        "managers",
                        message,
                        "restart the managers that are down; if they are permanently lost, see stackctl cluster recover --help");
            case REFUSED -> Finding.fail("access", message, ACCESS_REMEDY);
            case NO_DAEMON,
                    UNREACHABLE,
                    NO_CLUSTER,
                    UNSUPPORTED,
                    NOT_FOUND,
                    CANNOT_BE_PLACED,
                    LOCKED,
                    STALE_PLAN,
                    SUPERSEDED,
                    HAZARD,
                    OTHER ->
                Finding.fail("managers", message, "check the daemon's version and log, and run stackctl doctor again");
        };
    }

    private List<Finding> runChecks(ClusterClient client)
            throws CommandException, ClusterException, InterruptedException {
        var status = client.status();
        var findings = new ArrayList<Finding>();
        var reply = status.reply();
        var daemon = status.build();
        findings.add(
                daemon.matches(Build.CURRENT)
                        ? Finding.ok("daemon", "version " + daemon + ", process " + reply.getProcessId())
                        : Finding.warn(
                                "daemon",
                                "version " + daemon + ", but the CLI is version " + Build.CURRENT,
                                "if the daemon is older, run stackctl cluster upgrade, or restart it after a manual upgrade; otherwise update the CLI"));
        findings.add(engine(status));
        if (status.active() && !reply.getProblem().isEmpty()) {
            findings.add(Finding.fail("this node", reply.getProblem(), "correct this before the findings below"));
        }
        if (context.host() instanceof HostAddress.Unix) {
            findings.addAll(new KernelChecks(Path.of("/proc"), Path.of("/sys")).run(reply.getProcessId()));
            findings.addAll(routes(client, status));
            findings.addAll(new DataDirectoryChecks(
                            Path.of(reply.getDataDirectory()), context.clock().instant())
                    .run());
        }
        findings.addAll(cluster(client, status));
        return findings;
    }

    private static List<Finding> routes(ClusterClient client, DaemonStatus status) throws InterruptedException {
        if (!status.reply().getManager()) {
            return List.of();
        }
        try {
            return List.of(new RouteChecks(Path.of("/proc"), Path.of("/sys"))
                    .run(client.swarm().cluster().addressPools()));
        } catch (ClusterException reportedElsewhere) {
            return List.of();
        }
    }

    private static Finding engine(DaemonStatus status) {
        var reply = status.reply();
        return reply.getEngineProblem().isEmpty()
                ? Finding.ok("engine", "version " + reply.getEngineVersion() + " at " + reply.getEngineSocket())
                : Finding.fail(
                        "engine",
                        reply.getEngineProblem(),
                        "start Docker Engine, or specify its socket with stackd --docker-host");
    }

    private List<Finding> cluster(ClusterClient client, DaemonStatus status)
            throws CommandException, InterruptedException {
        var reply = status.reply();
        if (status.locked()) {
            return List.of(
                    Finding.fail("cluster", "this manager is locked and starts no tasks", "stackctl swarm unlock"));
        }
        if (!status.active() && !reply.getProblem().isEmpty()) {
            // Leaving is wrong for a suspended node that is the original, so only the daemon names commands.
            return List.of(Finding.warn(
                    "cluster",
                    reply.getProblem(),
                    "follow the advice in this finding, or correct the cause that it names"));
        }
        if (!status.active()) {
            return List.of(Finding.warn(
                    "cluster",
                    "this node is not part of a swarm",
                    "stackctl swarm init, or swarm join; over SSH, stackctl cluster create or stackctl node add"));
        }
        if (!reply.getManager()) {
            return List.of(Finding.ok(
                    "cluster", "this node is a worker; run stackctl doctor on a manager to check the cluster"));
        }
        if (!reply.hasCluster() && !reply.getProblem().isEmpty()) {
            // This manager reports a problem instead of the swarm's settings, so it cannot check the cluster. The
            // problem is already listed.
            return List.of();
        }
        try {
            var nodes = client.nodes();
            var backups = client.backups().describe();
            var tasks = client.tasks(Optional.empty(), List.of());
            List<Problem> problems = problems(client, tasks, backups);
            var checks = new ClusterChecks(nodes, problems);
            // An SSH client needs no route to the managers' addresses, which are often private, so do not test their
            // ports from this host.
            var findings = new ArrayList<>(
                    context.host() instanceof HostAddress.Ssh
                            ? checks.run()
                            : checks.run(ClusterChecks.PortProbe::connectTcp));
            boolean admin = nodes.grant().isAdmin();
            problems.forEach(problem -> findings.add(ProblemFindings.forRole(problem, nodes.grant())));
            if (admin) {
                findings.addAll(runAdminCheck("packets between containers", () -> connectivity(client, nodes)));
            }
            findings.addAll(PublishedPortChecks.of(nodes.nodes(), problems));
            var networks = client.networks().list();
            findings.addAll(OverlapChecks.of(nodes.nodes(), networks));
            var swarm = reply.getCluster();
            if (reply.hasCluster()) {
                findings.addAll(
                        OverlapChecks.ofNodeAddressRanges(nodes.nodes(), networks, swarm.getAddressPoolsList()));
            }
            findings.addAll(BackupChecks.passed(backups, problems));
            if (admin) {
                findings.addAll(runAdminCheck(
                        HostChecks.CHECK,
                        () -> hosts(
                                client, nodes, networks, !backups.repositories().isEmpty())));
            }
            findings.addAll(AddressChecks.of(networks));
            if (reply.hasCluster()) {
                findings.addAll(AddressChecks.ofPools(
                        swarm.getAddressPoolsList(), swarm.getUsedSubnets(), swarm.getPoolSubnets()));
            }
            findings.addAll(Ipv6Checks.of(nodes.nodes(), networks));
            if (reply.hasCluster()) {
                findings.addAll(DiskGrowthChecks.of(status.logRotation(), status.imageCleanup()));
            }
            findings.addAll(VolumeChecks.of(tasks, status.volumeFailover()));
            findings.addAll(TaskChecks.of(TaskRows.warnings(
                    tasks,
                    TaskRows.filters(List.of()),
                    new TaskRows.Options(
                            false, false, true, false, context.clock().instant()))));
            if (admin) {
                findings.addAll(leftovers(client, nodes));
                findings.addAll(runAdminCheck("managers", () -> managers(client, nodes)));
                findings.addAll(runAdminCheck(
                        "trust rules",
                        () -> TrustRuleChecks.of(client.trustRules().list())));
                findings.addAll(runAdminCheck(
                        "webhooks", () -> WebhookChecks.of(client.webhooks().list())));
            } else {
                findings.add(Finding.warn(
                        "access",
                        "managers, connectivity, hosts and trust rules were not checked: this certificate has "
                                + nodes.grant().text(),
                        "run stackctl doctor as an admin"));
            }
            return List.copyOf(findings);
        } catch (ClusterException failure) {
            var findings = new ArrayList<>(List.of(ofFailure(failure)));
            if (failure.reason() == ClusterException.Reason.OTHER) {
                findings.addAll(knownProblems(client));
            }
            return List.copyOf(findings);
        }
    }

    /** A damaged service fails the listings, but the manager's own list of problems still names it. */
    private static List<Finding> knownProblems(ClusterClient client) throws InterruptedException {
        try {
            return client.webhooks().problems().orElse(List.of()).stream()
                    .map(ProblemFindings::of)
                    .toList();
        } catch (ClusterException alreadyReported) {
            return List.of();
        }
    }

    private List<Problem> problems(ClusterClient client, Responses.Tasks tasks, BackupOverview backups)
            throws ClusterException, InterruptedException {
        Optional<List<Problem>> listed = client.webhooks().problems();
        if (listed.isPresent()) {
            return listed.get();
        }
        var stacks = client.stacks().stream().map(Responses.StackSummary::stack).toList();
        return ListedProblems.of(stacks, tasks, backups, context.clock().instant());
    }

    /** Measuring volumes is slow, so it happens only when a disk is filling. */
    private List<Finding> leftovers(ClusterClient client, Responses.Nodes nodes) throws InterruptedException {
        if (nodes.nodes().stream().noneMatch(LeftoverChecks::isFilling)) {
            return List.of();
        }
        try {
            return LeftoverChecks.of(
                    nodes.nodes(),
                    client.volumes().list(List.of(), true).volumes(),
                    context.clock().instant());
        } catch (ClusterException failure) {
            return List.of(
                    Finding.warn(LeftoverChecks.CHECK, "not checked: " + failure.getMessage(), "stackctl volume ls"));
        }
    }

    private interface Check {
        List<Finding> run() throws ClusterException, InterruptedException;
    }

    /** Runs a check that requires the admin role, and turns a refusal into a warning. */
    private static List<Finding> runAdminCheck(String name, Check check) throws ClusterException, InterruptedException {
        try {
            return check.run();
        } catch (ClusterException failure) {
            if (!isRefused(failure)) {
                throw failure;
            }
            return List.of(Finding.warn(name, "not checked: " + failure.getMessage(), ACCESS_REMEDY));
        }
    }

    private static List<Finding> managers(ClusterClient client, Responses.Nodes nodes)
            throws ClusterException, InterruptedException {
        var before = client.swarm().diagnose();
        TimeUnit.NANOSECONDS.sleep(Limits.DIAGNOSIS_SAMPLE_INTERVAL.toNanos());
        return new ManagerChecks(nodes, before, client.swarm().diagnose()).run();
    }

    private static List<Finding> connectivity(ClusterClient client, Responses.Nodes nodes)
            throws ClusterException, InterruptedException {
        if (nodes.nodes().size() < 2) {
            return List.of();
        }
        try {
            return new ConnectivityChecks(nodes.nodes(), client.swarm().probe()).run();
        } catch (ClusterException failure) {
            if (isRefused(failure)) {
                throw failure;
            }
            return List.of(Finding.warn(
                    "packets between containers",
                    "the managers could not run the connectivity check: " + failure.getMessage(),
                    "run stackctl doctor again"));
        }
    }

    private static List<Finding> hosts(
            ClusterClient client, Responses.Nodes nodes, List<NetworkState> networks, boolean needsRestic)
            throws ClusterException, InterruptedException {
        try {
            var probed = client.swarm().probeHosts();
            var findings = new ArrayList<>(HostChecks.of(
                    probed.hosts(), probed.blockedPorts(), nodes.nodes().size()));
            if (needsRestic) {
                findings.addAll(BackupChecks.ofRestic(probed.hosts()));
            }
            probed.dataPathRange()
                    .ifPresent(range -> findings.add(OverlapChecks.ofDataPathRange(range, nodes.nodes(), networks)));
            return List.copyOf(findings);
        } catch (ClusterException failure) {
            if (isRefused(failure)) {
                throw failure;
            }
            return List.of(Finding.warn(
                    HostChecks.CHECK,
                    "the managers could not query the nodes: " + failure.getMessage(),
                    "run stackctl doctor again"));
        }
    }
}
