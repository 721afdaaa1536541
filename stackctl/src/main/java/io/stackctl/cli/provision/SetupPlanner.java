package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks hosts against each other and against the cluster, and plans their setup. Changes nothing. */
record SetupPlanner(NodeSetup setup, List<Host> hosts, ExistingCluster cluster, Problems problems) {
    /**
     * Returns the plan, or fails with all problems.
     *
     * @param memberAdvice ends the message for a host that belongs to another cluster
     */
    SetupPlan plan(Node.Role role, ReplaceOptions replace, Supplier<CommandHint> nodeAdd, String memberAdvice)
            throws CommandException, InterruptedException {
        var replacements = new HashMap<Host, Replacement>();
        for (var host : hosts) {
            new ReplacementSearch(host, cluster, problems, nodeAdd)
                    .find(replace)
                    .ifPresent(found -> replacements.put(host, found));
        }
        check(replacements, memberAdvice);
        var firewall = setup.firewall();
        var peers = logInToPeers();
        var addresses = NodeAddresses.choose(
                new NodeAddresses.Probe(hosts, peers, cluster.managers(), firewall::opensNodePortsOn),
                setup.networkInterface());
        var allAddresses = allAddresses(addresses, replacements);

        var targets = new ArrayList<SetupPlan.Target>();
        for (var host : hosts) {
            String address = addresses.get(targets.size());
            var replacement = Optional.ofNullable(replacements.get(host));
            var others = allAddresses.stream()
                    .filter(other -> !other.equals(address))
                    .toList();
            var rules = new ArrayList<>(firewall.nodeRules(host, others));
            rules.addAll(firewall.publicRules(host));
            targets.add(new SetupPlan.Target(
                    host,
                    address,
                    setup.packages().forHost(host.facts()),
                    replacement.filter(Replacement::wasManager).isPresent() ? Node.Role.MANAGER : role,
                    replacement,
                    rules));
        }
        return new SetupPlan(
                targets,
                peers.stream()
                        .map(peer -> new SetupPlan.Peer(peer, firewall.nodeRules(peer, addresses)))
                        .toList(),
                cluster.managers(),
                notes(addresses, allAddresses, peers));
    }

    private void check(Map<Host, Replacement> replacements, String memberAdvice)
            throws CommandException, InterruptedException {
        var hostnames = new HashSet<String>();
        cluster.readyNodes().forEach(node -> hostnames.add(node.description().hostname()));
        // A replaced node that is still ready has been reported, and renaming the host would not help.
        replacements.values().stream()
                .map(Replacement::old)
                .filter(cluster.readyNodes()::contains)
                .forEach(node -> hostnames.remove(node.description().hostname()));
        for (var host : hosts) {
            var facts = host.facts();
            HostRequirements.checkInstallation(
                    host, setup.packages(), file -> !facts.isMember() && !host.keepsPackage(file), problems);
            if (!facts.isMember()) {
                HostRequirements.checkNewNode(host, problems);
                HostRequirements.checkSubnets(host, cluster.networks(), problems);
                if (!hostnames.add(facts.hostname())) {
                    problems.add(
                            host,
                            "another node is also named " + facts.hostname()
                                    + "; rename this one with hostnamectl set-hostname");
                }
            } else if (cluster.nodes().stream().noneMatch(host::is)) {
                problems.add(
                        host,
                        "is already part of cluster " + facts.clusterId()
                                + "; connect to that with stackctl context create, " + memberAdvice);
            }
        }
        problems.requireNone();
    }

    /**
     * Logs in to every other node if their firewalls are to be opened. Otherwise one node is enough to test a new host's
     * ufw. Nodes whose saved login does not work for this user are left out.
     */
    private List<Host> logInToPeers() throws CommandException, InterruptedException {
        boolean needsAll = setup.firewall().opensNodePorts();
        if (!needsAll && hosts.stream().noneMatch(host -> host.facts().hasUfw())) {
            return List.of();
        }
        var peers = new ArrayList<Host>();
        for (var node : cluster.readyNodes()) {
            boolean isWanted = needsAll || (peers.isEmpty() && node.role() == Node.Role.MANAGER);
            if (isWanted && hosts.stream().noneMatch(host -> host.is(node))) {
                setup.logins()
                        .inspectByLabels(node, new Problems())
                        .filter(peer -> peer.is(node))
                        .ifPresent(peers::add);
            }
        }
        return List.copyOf(peers);
    }

    private List<String> allAddresses(List<String> added, Map<Host, Replacement> replacements) {
        var remaining = new ArrayList<>(cluster.nodes());
        replacements.values().forEach(replacement -> remaining.remove(replacement.old()));
        var addresses = new LinkedHashSet<String>();
        remaining.forEach(node -> addresses.add(NodeAddresses.of(node)));
        addresses.remove("");
        addresses.addAll(added);
        return List.copyOf(addresses);
    }

    private List<String> notes(List<String> added, List<String> allAddresses, List<Host> peers) {
        var newHosts = hosts.stream().filter(host -> !host.facts().isMember()).toList();
        if (newHosts.isEmpty()) {
            return problems.warnings();
        }
        var notes = new ArrayList<String>();
        if (allAddresses.size() > 1) {
            notes.addAll(nodeFirewallAdvice(added, allAddresses, peers));
        }
        notes.addAll(setup.firewall().advice(newHosts, cluster.publishedPorts()));
        notes.addAll(problems.warnings());
        return notes;
    }

    private List<String> nodeFirewallAdvice(List<String> added, List<String> allAddresses, List<Host> peers) {
        if (!setup.firewall().opensNodePorts()) {
            return List.of(NodeAddresses.firewallRules(allAddresses, List.of()));
        }
        if (hosts.size() + peers.size() < allAddresses.size()) {
            return List.of(
                    "WARNING: some nodes cannot be reached over SSH, so their firewalls stay as they are.",
                    NodeAddresses.firewallRules(added, List.of()));
        }
        return List.of("Firewalls other than ufw must allow " + String.join(", ", HostRequirements.PORTS)
                + " between all nodes.");
    }
}
