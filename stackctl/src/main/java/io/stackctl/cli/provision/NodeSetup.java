package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.NamedContexts;
import io.stackctl.cluster.Node;
import io.stackctl.wire.proto.InitClusterRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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
        String networkInterface) {
    /** The defaults of {@code swarm init}. */
    private static final int POOL_PREFIX = 24;

    private static final int TASK_HISTORY = 5;

    private record Target(Host host, String address, PackageFile file) {
        boolean needsInstallation() {
            return !host.facts().isMember();
        }
    }

    /** Creates a cluster in which every host is a manager, and a CLI context for it. Returns false after a dry run. */
    public boolean create(String name, List<HostAddress.Ssh> addresses)
            throws CommandException, ClusterException, InterruptedException {
        var contexts = context.contexts();
        NamedContexts.check(name);
        // The context is saved before any host changes, so its presence distinguishes an interrupted run from hosts
        // that belong to an unrelated cluster.
        boolean resumed = contexts.exists(name) && contexts.host(name).equals(addresses.getFirst());
        if (!resumed) {
            contexts.checkAvailable(name);
        }
        packages.check();
        var problems = new Problems();
        var hosts = logins.inspect(addresses, problems);
        if (resumed && !contexts.isPending(name)) {
            refuseSecondCluster(name, addresses.getFirst(), hosts);
        }
        var firstManager = hosts.stream()
                .limit(1)
                .filter(host -> resumed && host.facts().isMember())
                .findFirst();
        var existing = new Responses.Nodes(List.of(), "", "", List.of(), List.of());
        if (firstManager.isPresent()) {
            try (var cluster = firstManager.get().shell().connect()) {
                existing = cluster.nodes();
            }
        }
        var targets = check(hosts, existing, problems, "and add hosts to it with stackctl node add");
        var plan = plan(targets, Node.Role.MANAGER, existing);
        var first = hosts.getFirst().shell();
        plan.add("The context " + name + " will connect to " + first.address() + " and become the current context."
                + (first.usesSudo() ? " For that, the user is added to the docker group there." : ""));
        if (hosts.size() % 2 == 0) {
            plan.add("WARNING: " + hosts.size() + " managers tolerate no more failures than " + (hosts.size() - 1)
                    + ". Use an odd number, and add workers with stackctl node add.");
        }
        if (!approval.approve(context, plan)) {
            return false;
        }
        if (!resumed) {
            contexts.createPending(new NamedContexts.NamedContext(name, "", first.address()));
        }
        try {
            install(targets);
            if (first.usesSudo()) {
                var _ = first.run(List.of("grant_access"));
            }
            try (var cluster = first.connect()) {
                if (firstManager.isEmpty()) {
                    initialize(cluster, targets.getFirst());
                }
                // The cluster exists, so the context is no longer pending.
                contexts.replace(contexts.find(name), Optional.empty());
                for (var target : targets) {
                    join(cluster, target, Node.Role.MANAGER);
                }
            }
        } catch (CommandException | ClusterException failure) {
            throw resumableError(failure);
        }
        contexts.use(name);
        return true;
    }

    /** Adds nodes to the cluster. Returns false after a dry run. */
    public boolean add(ClusterClient cluster, List<HostAddress.Ssh> addresses, Node.Role role)
            throws CommandException, ClusterException, InterruptedException {
        packages.check();
        // Fails now if the caller is not an admin.
        var _ = cluster.swarm().joinToken(role, false);
        var existing = cluster.nodes();
        var problems = new Problems();
        var targets =
                check(logins.inspect(addresses, problems), existing, problems, "or run stackctl swarm leave there");
        if (!approval.approve(context, plan(targets, role, existing))) {
            return false;
        }
        try {
            install(targets);
            for (var target : targets) {
                join(cluster, target, role);
            }
        } catch (CommandException | ClusterException failure) {
            throw resumableError(failure);
        }
        return true;
    }

    /** Fails if the context's host is no longer a node, as after a reinstallation. Its cluster may still be running. */
    private static void refuseSecondCluster(String name, HostAddress.Ssh address, List<Host> hosts)
            throws CommandException {
        for (var host : hosts) {
            var facts = host.facts();
            boolean isNode = facts.isMember() || facts.isLocked() || facts.hasStoppedDaemon();
            if (!isNode && host.shell().address().equals(address)) {
                throw CommandException.error("context \"" + name + "\" already exists, but its host " + host.name()
                        + " is not part of a cluster. Nothing was changed.\n"
                        + "If the cluster has another manager, run stackctl context update " + name
                        + " --host ssh://MANAGER. Then, in that context, demote and remove the host's old node,"
                        + " and run stackctl node add --manager " + address + "\n"
                        + "For a new, empty cluster, choose another name, or first run stackctl context rm --force "
                        + name);
            }
        }
    }

    /** {@code memberAdvice} ends the message for a host that belongs to another cluster. */
    private List<Target> check(List<Host> hosts, Responses.Nodes existing, Problems problems, String memberAdvice)
            throws CommandException, InterruptedException {
        var hostnames = new HashSet<String>();
        existing.nodes().stream()
                .filter(node -> node.status().state() == Node.State.READY)
                .forEach(node -> hostnames.add(node.description().hostname()));
        for (var host : hosts) {
            var facts = host.facts();
            HostRequirements.checkInstallation(host, packages, problems);
            if (!facts.isMember()) {
                HostRequirements.checkNewNode(host, problems);
                if (!hostnames.add(facts.hostname())) {
                    problems.add(
                            host,
                            "another node is also named " + facts.hostname()
                                    + "; rename this one with hostnamectl set-hostname");
                }
            } else if (existing.nodes().stream()
                    .noneMatch(node -> node.id().value().equals(facts.nodeId()))) {
                problems.add(
                        host,
                        "is already part of cluster " + facts.clusterId()
                                + "; connect to that with stackctl context create, " + memberAdvice);
            }
        }
        problems.requireNone();
        var addresses = NodeAddresses.choose(hosts, networkInterface, managers(existing));
        var targets = new ArrayList<Target>();
        for (var host : hosts) {
            targets.add(new Target(host, addresses.get(targets.size()), packages.forHost(host.facts())));
        }
        return targets;
    }

    private static List<String> managers(Responses.Nodes cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.role() == Node.Role.MANAGER && cluster.isReachable(node))
                .map(node -> node.status().address())
                .toList();
    }

    private static List<String> plan(List<Target> targets, Node.Role role, Responses.Nodes existing) {
        var plan = new ArrayList<String>();
        for (var target : targets) {
            var facts = target.host().facts();
            plan.add(target.host().name() + " (" + facts.hostname() + ", " + target.address() + ")");
            if (target.needsInstallation()) {
                if (facts.engineVersion().isEmpty()) {
                    plan.add("  install Docker Engine from the distribution");
                }
                plan.add("  install " + target.file().path() + " and its dependencies");
                plan.add("  become a " + role.name().toLowerCase(Locale.ROOT));
            } else {
                plan.add("  is already a node; its version and role stay the same");
            }
        }
        var addresses = targets.stream().map(Target::address).toList();
        plan.add(NodeAddresses.firewallRules(
                addresses,
                existing.nodes().stream().map(node -> node.status().address()).toList()));
        if (addresses.stream().anyMatch(NodeAddresses::isPublic)) {
            plan.add(
                    "WARNING: the nodes use public addresses. Container traffic between them is encrypted only on networks with the encrypted option.");
        }
        return plan;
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

    private void initialize(ClusterClient daemon, Target target) throws ClusterException, InterruptedException {
        context.printNotice(target.host().name() + ": creating the cluster");
        var _ = daemon.initCluster(InitClusterRequest.newBuilder()
                .setAdvertiseAddress(target.address())
                .setPoolPrefix(POOL_PREFIX)
                .setTaskHistory(TASK_HISTORY)
                .setAvailability("active")
                .build());
    }

    private void join(ClusterClient cluster, Target target, Node.Role role)
            throws CommandException, ClusterException, InterruptedException {
        var host = target.host();
        try (var daemon = host.shell().connect()) {
            if (!daemon.status().active()) {
                context.printNotice(host.name() + ": joining");
                var token = cluster.swarm().joinToken(role, false).token();
                daemon.swarm()
                        .join(new SwarmClient.Join(
                                token, managers(cluster.nodes()), target.address(), "", "active", ""))
                        .warnings()
                        .forEach(warning -> context.printNotice(host.name() + ": WARNING: " + warning));
            }
            var id = daemon.status().reply().getNodeId();
            host.saveSshLabel(cluster, id);
            ClusterHealth.await(
                    Limits.HEALTH_TIMEOUT,
                    () -> ClusterHealth.nodeProblems(
                            cluster.nodes(), node -> node.id().value().equals(id)));
        }
        context.printNotice(host.name() + ": ready");
    }

    private static CommandException resumableError(Exception cause) {
        return CommandException.error(
                cause.getMessage() + "\nCorrect this and run the same command again; it continues where it stopped.");
    }
}
