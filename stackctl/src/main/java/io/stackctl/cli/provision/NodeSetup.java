package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.NamedContexts;
import io.stackctl.cli.provision.SetupPlan.Target;
import io.stackctl.cluster.Node;
import io.stackctl.plan.PlainTextHazards;
import io.stackctl.wire.proto.InitClusterRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * Turns hosts into nodes: checks all of them, shows the plan, installs stackctl on them in parallel, and joins them one
 * by one. Each run starts from what it finds on the hosts, so an interrupted run can be repeated.
 *
 * @param networkInterface the interface for traffic between nodes; empty to choose one
 */
public record NodeSetup(
        CommandContext context,
        SshSessions logins,
        PackageOptions packages,
        PlanOptions approval,
        FirewallOptions firewall,
        AcceptOption accept,
        String networkInterface) {
    /** The defaults of {@code swarm init}. */
    private static final int POOL_PREFIX = 24;

    private static final int TASK_HISTORY = 5;

    /** Starts a cluster on the daemon of its first manager. */
    public interface Initializer {
        void initialize(ClusterClient daemon, String advertiseAddress)
                throws CommandException, ClusterException, InterruptedException;
    }

    /** Creates a cluster in which every host is a manager, and a CLI context for it. Returns false after a dry run. */
    public boolean create(String name, List<HostAddress.Ssh> addresses)
            throws CommandException, ClusterException, InterruptedException {
        return form(name, addresses, Optional.empty());
    }

    /** Like {@link #create}, but {@code restore} starts the cluster. It never continues with a running cluster, which may come from another backup or from none. */
    public boolean restore(String name, List<HostAddress.Ssh> addresses, Initializer restore)
            throws CommandException, ClusterException, InterruptedException {
        NamedContexts.check(name);
        if (context.contexts().exists(name) && !context.contexts().isPending(name)) {
            throw CommandException.error("context \"" + name
                    + "\" already exists; choose another --new-context. To finish an interrupted restore instead, "
                    + finishRestore(name));
        }
        return form(name, addresses, Optional.of(restore));
    }

    private boolean form(String name, List<HostAddress.Ssh> addresses, Optional<Initializer> restore)
            throws CommandException, ClusterException, InterruptedException {
        var contexts = context.contexts();
        NamedContexts.check(name);
        // The context is saved before any host changes, so its presence distinguishes an interrupted run from hosts
        // that belong to an unrelated cluster.
        boolean resumed = contexts.exists(name) && contexts.host(name).equals(addresses.getFirst());
        if (!resumed) {
            contexts.checkAvailable(name);
        }
        var plan = planCluster(name, addresses, resumed && restore.isEmpty());
        // After a drill, or with another cluster selected, the next deploy must still go where it went before.
        boolean selects = restore.isEmpty() && !contexts.selectsOtherThan(name);
        if (!approval.approve(context, describeCluster(name, plan, restore.isPresent(), selects))) {
            return false;
        }
        if (!resumed) {
            contexts.createPending(new NamedContexts.NamedContext(name, "", addresses.getFirst()));
        }
        var first = plan.targets().getFirst();
        try {
            prepare(plan);
            try (var cluster = first.host().shell().connect()) {
                if (!first.host().facts().isMember()) {
                    context.printNotice(first.host().name()
                            + (restore.isPresent() ? ": restoring the cluster" : ": creating the cluster"));
                    restore.orElse(NodeSetup::initialize).initialize(cluster, first.address());
                }
                // The cluster exists, so the context is no longer pending.
                contexts.replace(contexts.find(name), Optional.empty());
                for (var target : plan.targets()) {
                    join(cluster, target, restore.isPresent());
                }
            }
        } catch (CommandException | ClusterException failure) {
            if (restore.isPresent() && !contexts.isPending(name)) {
                throw CommandException.error(
                        failure.getMessage() + "\nThe cluster state is restored. Correct this, " + finishRestore(name));
            }
            throw resumableError(failure);
        }
        if (selects) {
            contexts.use(name);
        }
        return true;
    }

    private static String finishRestore(String name) {
        return "run `stackctl context use " + name
                + "`, pass the same hosts to `stackctl node add --manager`, and follow the restore with `stackctl backup status`";
    }

    private SetupPlan planCluster(String name, List<HostAddress.Ssh> addresses, boolean resumed)
            throws CommandException, ClusterException, InterruptedException {
        firewall.check();
        packages.check();
        var problems = new Problems();
        var hosts = logins.inspect(addresses, problems);
        if (resumed && !context.contexts().isPending(name)) {
            refuseSecondCluster(name, addresses.getFirst(), hosts);
        }
        var existing = ExistingCluster.NONE;
        if (resumed && !hosts.isEmpty() && hosts.getFirst().facts().isMember()) {
            try (var cluster = hosts.getFirst().shell().connect()) {
                existing = ExistingCluster.read(cluster);
            }
        }
        return new SetupPlanner(this, hosts, existing, problems)
                .plan(
                        Node.Role.MANAGER,
                        new ReplaceOptions(),
                        () -> addManagers(name),
                        "and add hosts to it with stackctl node add");
    }

    private static List<String> describeCluster(String name, SetupPlan plan, boolean isRestore, boolean selects) {
        var lines = new ArrayList<>(plan.describe());
        String selection = selects ? " and become the current context." : ". The current context does not change.";
        lines.add("The context " + name + " will connect to these managers"
                + (isRestore ? ", which will run the restored cluster." : selection));
        int managers = plan.targets().size();
        if (managers % 2 == 0) {
            lines.add("WARNING: " + managers + " managers tolerate no more failures than " + (managers - 1)
                    + ". Use an odd number, and add workers with stackctl node add.");
        }
        return lines;
    }

    /** Adds nodes to the cluster. Returns false after a dry run. */
    public boolean add(ClusterClient cluster, List<HostAddress.Ssh> addresses, Node.Role role, ReplaceOptions replace)
            throws CommandException, ClusterException, InterruptedException {
        if (!replace.node.isEmpty() && addresses.size() > 1) {
            throw CommandException.error("--replace needs exactly one HOST");
        }
        firewall.check();
        packages.check();
        // Fails now if the caller is not an admin.
        var _ = cluster.swarm().joinToken(role, false);
        var problems = new Problems();
        var hosts = logins.inspect(addresses, problems);
        var plan = new SetupPlanner(this, hosts, ExistingCluster.read(cluster), problems)
                .plan(role, replace, context::typedCommand, "or run stackctl swarm leave there");
        if (!approval.approve(context, plan.describe())) {
            return false;
        }
        try {
            prepare(plan);
            for (var target : plan.targets()) {
                join(cluster, target, false);
            }
        } catch (CommandException | ClusterException failure) {
            throw resumableError(failure);
        }
        return true;
    }

    private static CommandHint addManagers(String contextName) {
        return CommandHint.of("node", "add").withFlag("--manager").withOption("--context", contextName);
    }

    /** Fails if the context's host has left its cluster, as after a reinstallation. Its cluster may still be running. */
    private void refuseSecondCluster(String name, HostAddress.Ssh address, List<Host> hosts) throws CommandException {
        for (var host : hosts) {
            var facts = host.facts();
            String known = context.contexts().clusterId(name).orElse(facts.clusterId());
            boolean isInOtherCluster = !facts.clusterId().isEmpty() && !known.equals(facts.clusterId());
            if (isInOtherCluster && host.shell().address().equals(address)) {
                throw CommandException.error("context \"" + name + "\" belongs to cluster " + known + ", but "
                        + host.name() + " is now part of cluster " + facts.clusterId()
                        + "; connect to that with stackctl context create");
            }
            boolean isNode = facts.isMember() || facts.isLocked() || facts.hasStoppedDaemon();
            if (!isNode && host.shell().address().equals(address)) {
                throw CommandException.error("context \"" + name + "\" already exists, but its host " + host.name()
                        + " is not part of a cluster. Nothing was changed.\n"
                        + "If the cluster has other managers, replace the host's old node in that context: "
                        + addManagers(name)
                                .withOperands(List.of(address.toString()))
                                .text() + "\n"
                        + "If the context does not find them, first run stackctl context update " + name
                        + " --host ssh://MANAGER\n"
                        + "For a new, empty cluster, choose another name, or first run stackctl context rm --force "
                        + name);
            }
        }
    }

    private void prepare(SetupPlan plan) throws CommandException, InterruptedException {
        for (var peer : plan.peers()) {
            peer.host().addUfwRules(peer.ufwRules());
        }
        for (var target : plan.targets()) {
            target.host().addUfwRules(target.ufwRules());
            target.host().grantAccess(context);
        }
        if (firewall.opensNodePorts()) {
            NodeAddresses.requireConnectivity(plan);
        }
        install(plan.targets());
    }

    private void install(List<Target> targets) throws CommandException, InterruptedException {
        var installations = targets.stream()
                .filter(Target::needsInstallation)
                .<Callable<Optional<String>>>map(target -> () -> {
                    try {
                        target.host().install(context, target.file());
                        return Optional.empty();
                    } catch (CommandException failure) {
                        return Optional.of(String.valueOf(failure.getMessage()));
                    }
                })
                .toList();
        var failures = new ArrayList<String>();
        try (var executor = Executors.newFixedThreadPool(Limits.MAX_PARALLEL_INSTALLS)) {
            for (var result : executor.invokeAll(installations)) {
                result.get().ifPresent(failures::add);
            }
        } catch (ExecutionException bug) {
            throw new IllegalStateException("unexpected failure of an installation", bug);
        }
        if (!failures.isEmpty()) {
            throw CommandException.error(String.join("\n", failures));
        }
    }

    private static void initialize(ClusterClient daemon, String address) throws ClusterException, InterruptedException {
        var _ = daemon.initCluster(InitClusterRequest.newBuilder()
                .setAdvertiseAddress(address)
                .setPoolPrefix(POOL_PREFIX)
                .setTaskHistory(TASK_HISTORY)
                .setAvailability("active")
                .build());
    }

    /** The hosts of a restored cluster replace dead servers, which no hazard may block. */
    private void join(ClusterClient cluster, Target target, boolean isRestore)
            throws CommandException, ClusterException, InterruptedException {
        var host = target.host();
        var replacement = target.replacement();
        if (replacement.isPresent()) {
            replacement.get().begin(cluster);
        }
        try (var daemon = host.shell().connect()) {
            if (!daemon.status().active()) {
                context.printNotice(host.name() + ": joining");
                var token = cluster.swarm().joinToken(target.role(), false).token();
                var managers = ExistingCluster.managersOf(cluster.nodes());
                var availability = replacement.map(Replacement::availability).orElse("active");
                List<String> implied =
                        List.of(PlainTextHazards.token(host.facts().hostname()));
                accept.submit(
                                context,
                                host.name() + "  is prepared, but did not join",
                                accepted -> daemon.swarm()
                                        .join(new SwarmClient.Join(
                                                token,
                                                managers,
                                                target.address(),
                                                "",
                                                availability,
                                                "",
                                                isRestore ? implied : accepted)))
                        .warnings()
                        .forEach(warning -> context.printNotice(host.name() + ": WARNING: " + warning));
            }
            var id = daemon.status().reply().getNodeId();
            host.saveLabels(
                    cluster, id, replacement.map(Replacement::labels).orElse(Map.of()), target.needsInstallation());
            if (replacement.isPresent()) {
                replacement.get().finish(cluster);
                replacement.get().volumeWarnings().forEach(context::printNotice);
            }
            ClusterHealth.await(
                    Limits.HEALTH_TIMEOUT,
                    () -> ClusterHealth.nodeProblems(
                            cluster.nodes(), node -> node.id().value().equals(id)));
        }
        context.printNotice(host.name() + ": ready");
    }

    private static CommandException resumableError(Exception cause) {
        if (cause instanceof CommandException refusal && refusal.code() == ExitCode.HAZARD) {
            return refusal;
        }
        return CommandException.error(
                cause.getMessage() + "\nCorrect this and run the same command again; it continues where it stopped.");
    }
}
