package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Upgrades one node at a time, and only while the whole cluster is healthy. Workers go first and the leader last, so a
 * bad package fails where it does the least harm, and before the managers switch to a newer Raft log format.
 *
 * @param timeout how long the cluster may take to become healthy after each node
 */
public record ClusterUpgrade(
        CommandContext context, SshSessions logins, PackageOptions packages, PlanOptions approval, Duration timeout) {
    /** The fewest managers that keep their quorum while one restarts. */
    private static final int MIN_FAULT_TOLERANT_MANAGERS = 3;

    /** Writes a backup of the cluster. */
    public interface Backup {
        void write() throws CommandException, ClusterException, InterruptedException;
    }

    private record Target(Host host, Node node, PackageFile file) {
        boolean isManager() {
            return node.role() == Node.Role.MANAGER;
        }
    }

    /**
     * Runs the upgrade. Nodes are reached through {@code addresses} or, failing that, through the SSH login in their
     * labels. Returns false after a dry run.
     */
    public boolean run(List<HostAddress.Ssh> addresses, Backup backup)
            throws CommandException, ClusterException, InterruptedException {
        packages.check();
        try (var cluster = context.connect()) {
            context.checkChangeOverSsh(cluster);
        }
        var targets = check(addresses);
        var pending = targets.stream()
                .filter(target -> !target.host().isRunning(target.file()))
                .toList();
        if (pending.isEmpty()) {
            context.printLine("All nodes already run "
                    + targets.getFirst().file().version().text() + ".");
            var access = accessPlan(targets);
            if (!access.isEmpty() && !approval.yes) {
                // With nothing to upgrade, the command never prompts.
                context.printNotice("To let contexts fail over, repeat this command with --yes:");
                access.forEach(step -> context.printNotice("  " + step));
                return !approval.dryRun;
            }
            boolean approved = access.isEmpty() ? !approval.dryRun : approval.approve(context, access);
            if (approved) {
                saveAccess(targets);
            }
            return approved;
        }
        if (!approval.approve(context, plan(targets, pending))) {
            return false;
        }
        backup.write();
        saveAccess(targets);
        var manager = targets.getLast().host();
        List<String> preexistingProblems;
        try (var cluster = manager.shell().connect()) {
            preexistingProblems =
                    ClusterHealth.serviceProblems(cluster, context.clock().instant());
        }
        preexistingProblems.forEach(problem ->
                context.printNotice("WARNING: " + problem + " before the upgrade, which will not wait for it"));
        for (var target : pending) {
            try {
                // A manager serves reads only when it has caught up, so the health check after a manager's restart
                // queries that manager.
                upgrade(target, target.isManager() ? target.host() : manager, preexistingProblems);
            } catch (CommandException | ClusterException failure) {
                throw CommandException.error(
                        failure.getMessage() + "\nThe upgrade stopped at "
                                + target.host().name() + ", after " + pending.indexOf(target) + " of " + pending.size()
                                + " nodes. The cluster can run with mixed versions. Check stackctl doctor, and journalctl -u stackd on that host. Then run the same command again to continue.");
            }
        }
        return true;
    }

    /** Lets the user's contexts fail over to every node that is or becomes a manager. */
    private void saveAccess(List<Target> targets) throws ClusterException, InterruptedException {
        try (var cluster = targets.getLast().host().shell().connect()) {
            for (var target : targets) {
                target.host().grantAccess(context);
                target.host().saveLabels(cluster, target.node().id().value(), Map.of(), /* isNewHost= */ false);
            }
        }
    }

    private static List<String> accessPlan(List<Target> targets) {
        return targets.stream()
                .filter(target -> target.host().needsAccess())
                .map(target -> target.host().name() + ": " + Host.ACCESS_STEP)
                .toList();
    }

    private Responses.Nodes nodes() throws CommandException, ClusterException, InterruptedException {
        try (var cluster = context.connect()) {
            return cluster.nodes();
        }
    }

    private List<Target> check(List<HostAddress.Ssh> addresses)
            throws CommandException, ClusterException, InterruptedException {
        var problems = new Problems();
        var nodes = nodes();
        UpgradePath.check(nodes.nodes());
        var hosts = new ArrayList<>(logins.inspect(addresses, problems));
        for (var node : nodes.nodes()) {
            if (hostOf(node, hosts).isEmpty()) {
                logins.inspectByLabels(node, problems).ifPresent(hosts::add);
            }
            if (hostOf(node, hosts).isEmpty()) {
                problems.add("node " + node.description().hostname()
                        + " was not found over SSH; add its [USER@]HOST to the command");
            }
        }
        for (var host : hosts) {
            HostRequirements.checkInstallation(host, packages, file -> !host.isRunning(file), problems);
            if (nodes.nodes().stream().noneMatch(host::is)) {
                problems.add(host, "is not a running node of this cluster");
            }
        }
        // Fetch the nodes again, because inspecting a host may have waited for an installation that an interrupted run
        // started.
        var current = nodes();
        for (var node : current.nodes()) {
            ClusterHealth.nodeProblems(current, other -> other.id().equals(node.id()))
                    .forEach(problem -> problems.add(problem + "; repair it, or remove it with " + removal(node)));
        }
        problems.requireNone();
        var targets = new ArrayList<Target>();
        for (var node : nodes.nodes()) {
            var host = hostOf(node, hosts).orElseThrow();
            targets.add(new Target(host, node, packages.forHost(host.facts())));
        }
        targets.sort(Comparator.comparing(Target::isManager)
                .thenComparing(target -> target.node().id().value().equals(nodes.leader()))
                .thenComparing(target -> target.host().name()));
        return targets;
    }

    /** Names the node by ID, because the replacement of a dead host often has the same hostname. */
    private static String removal(Node node) {
        String id = node.id().value();
        String remove = "stackctl node rm " + id;
        return node.role() == Node.Role.MANAGER ? "stackctl node demote " + id + ", then " + remove : remove;
    }

    private static Optional<Host> hostOf(Node node, List<Host> hosts) {
        return hosts.stream().filter(host -> host.is(node)).findFirst();
    }

    private static List<String> plan(List<Target> targets, List<Target> pending)
            throws ClusterException, InterruptedException {
        var plan = new ArrayList<>(List.of("Back up the cluster state, and then upgrade in this order:"));
        for (var target : pending) {
            plan.add("  " + target.host().name() + " ("
                    + target.node().role().name().toLowerCase(Locale.ROOT) + ") from "
                    + target.host().facts().installedVersion() + " to "
                    + target.file().describe());
            if (!target.host().hasKindOf(target.file())) {
                plan.add(
                        target.file().usesHostJava()
                                ? "    switches from the package's own Java runtime to the host's Java 25, which is installed if it is missing"
                                : "    switches from the host's Java to the package's own Java runtime");
            }
        }
        plan.addAll(accessPlan(targets));
        plan.add("Containers keep running. A downgrade may be impossible once all managers are upgraded.");
        if (targets.stream().filter(Target::isManager).count() < MIN_FAULT_TOLERANT_MANAGERS) {
            plan.add("WARNING: with fewer than three managers, the cluster accepts no changes while one restarts.");
        }
        try (var cluster = targets.getLast().host().shell().connect()) {
            for (var service : cluster.tasks(Optional.empty(), List.of()).services()) {
                leaseWarning(service).ifPresent(plan::add);
            }
        }
        return plan;
    }

    private static Optional<String> leaseWarning(ServiceState service) {
        Optional<Lease> lease = service.spec().timings().lease();
        if (lease.isEmpty() || service.service().stopped()) {
            return Optional.empty();
        }
        Duration limit = lease.get().stopsAfter(service.spec().container().stopGrace());
        return Optional.of("WARNING: service " + service.name()
                + " has a lease, so it restarts if its node's daemon or the managers' quorum is unavailable for more than "
                + limit.toSeconds() + "s.");
    }

    private void upgrade(Target target, Host manager, List<String> preexistingProblems)
            throws CommandException, ClusterException, InterruptedException {
        var host = target.host();
        String unlockKey;
        try (var cluster = manager.shell().connect()) {
            awaitHealth(cluster, preexistingProblems);
            unlockKey = target.isManager() && cluster.status().reply().getAutolock()
                    ? cluster.swarm().unlockKey(false)
                    : "";
        }
        host.install(context, target.file());
        try (var cluster = manager.shell().connect()) {
            if (!unlockKey.isEmpty() && cluster.status().locked()) {
                cluster.swarm().unlock(unlockKey);
            }
            context.printNotice(host.name() + ": waiting for the cluster to be healthy");
            awaitHealth(cluster, preexistingProblems);
        }
        context.printNotice(host.name() + ": upgraded");
    }

    private void awaitHealth(ClusterClient cluster, List<String> preexistingProblems)
            throws CommandException, InterruptedException {
        ClusterHealth.await(
                timeout,
                () -> Stream.concat(
                                ClusterHealth.nodeProblems(cluster.nodes(), _ -> true).stream(),
                                ClusterHealth.serviceProblems(
                                                cluster, context.clock().instant())
                                        .stream()
                                        .filter(problem -> !preexistingProblems.contains(problem)))
                        .toList());
    }
}
