package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the address that each host advertises, and checks that the hosts reach each other at those addresses. */
final class NodeAddresses {
    private static final int PORT = 2377;

    /**
     * Addresses that share this prefix count as one network, because clouds route between the subnets of a private
     * network, which is usually a /16.
     */
    private static final int ROUTED_PREFIX = 16;

    private static final List<Subnet> PRIVATE_RANGES = Stream.of(
                    "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
            .map(text -> Subnet.parse(text).orElseThrow())
            .toList();

    private NodeAddresses() {}

    /**
     * The hosts that must reach each other.
     *
     * @param peers existing nodes from which the hosts are also probed
     * @param managers the {@code ADDRESS:PORT} of the existing managers
     * @param opensLater the hosts that are not probed yet, because their firewalls are still to be opened
     */
    record Probe(List<Host> hosts, List<Host> peers, List<String> managers, Predicate<Host> opensLater) {}

    /** Returns one address for each host, in order. {@code chosenInterface} is the user's choice, or empty. */
    static List<String> choose(Probe probe, String chosenInterface) throws CommandException, InterruptedException {
        var hosts = probe.hosts();
        var managers = probe.managers();
        // Public addresses are never a fallback for a blocked private network, because overlay traffic is not
        // encrypted.
        var choices =
                chosenInterface.isEmpty() && managers.isEmpty() ? privateNetworks(hosts) : List.<List<String>>of();
        if (choices.isEmpty()) {
            var addresses = new ArrayList<String>();
            for (var host : hosts) {
                addresses.add(address(host, chosenInterface, managers));
            }
            choices = List.of(addresses);
        }
        var problems = new ArrayList<String>();
        for (var choice : choices) {
            var blocked = connectivityProblems(probe, choice);
            if (blocked.isEmpty()) {
                return choice;
            }
            problems.addAll(blocked);
        }
        throw CommandException.error(
                String.join("\n", problems) + "\n" + firewallRules(choices.getFirst(), managers)
                        + "\nWith --open-ports nodes, this command adds these rules itself. To use another network, specify --interface. Nothing was changed.");
    }

    /** Repeats the probes after the plan's ufw rules were added. */
    static void requireConnectivity(SetupPlan plan) throws CommandException, InterruptedException {
        var hosts = plan.targets().stream().map(SetupPlan.Target::host).toList();
        var peers = plan.peers().stream().map(SetupPlan.Peer::host).toList();
        var addresses = plan.targets().stream().map(SetupPlan.Target::address).toList();
        var problems = connectivityProblems(new Probe(hosts, peers, plan.managers(), _ -> false), addresses);
        if (!problems.isEmpty()) {
            throw CommandException.error(
                    String.join("\n", problems)
                            + "\nThe ufw rules were added, but nothing was installed. Check the provider's firewall and earlier deny rules, or choose another network with --interface.");
        }
    }

    static String of(Node node) {
        return withoutPort(node.status().address());
    }

    static String firewallRules(List<String> addresses, List<String> others) {
        var nodeList = Stream.concat(others.stream().map(NodeAddresses::withoutPort), addresses.stream())
                .distinct()
                .collect(Collectors.joining(" "));
        return "Firewalls must allow " + String.join(", ", HostRequirements.PORTS)
                + " between all nodes. With ufw, run on each node:\n  for node in " + nodeList
                + "; do\n    ufw allow proto tcp from $node to any port 2377; ufw allow proto udp from $node to any port 4788,4789\n  done";
    }

    private static boolean isPrivate(Ipv4Address address) {
        return PRIVATE_RANGES.stream().anyMatch(range -> range.contains(address));
    }

    /**
     * Returns the hosts' addresses on each private network that they share. Networks on an interface other than that of
     * the default route come first.
     */
    private static List<List<String>> privateNetworks(List<Host> hosts) {
        var first = hosts.getFirst().facts();
        return first.addresses().stream()
                .filter(address -> isPrivate(address.ip()))
                .sorted(Comparator.comparing(address -> address.interfaceName().equals(first.defaultRouteInterface())))
                .map(address -> hosts.stream()
                        .flatMap(host -> addressInSameNetwork(host, address).stream())
                        .distinct()
                        .toList())
                .filter(addresses -> addresses.size() == hosts.size())
                .toList();
    }

    private static Optional<String> addressInSameNetwork(Host host, HostFacts.Address other) {
        return host.facts().addresses().stream()
                .map(HostFacts.Address::ip)
                .filter(ip -> commonBits(ip, other.ip()) >= Math.min(other.prefix(), ROUTED_PREFIX))
                .max(Comparator.comparingInt(ip -> commonBits(ip, other.ip())))
                .map(Ipv4Address::toString);
    }

    private static int commonBits(Ipv4Address first, Ipv4Address second) {
        return Integer.numberOfLeadingZeros(first.bits() ^ second.bits());
    }

    private static String address(Host host, String chosenInterface, List<String> managers)
            throws CommandException, InterruptedException {
        if (host.facts().isMember()) {
            return host.facts().advertisedAddress();
        }
        if (chosenInterface.isEmpty() && !managers.isEmpty()) {
            var manager = withoutPort(managers.getFirst());
            return host.shell()
                    .run(List.of("source_address", manager))
                    .lines()
                    .filter(line -> line.startsWith("source="))
                    .map(line -> line.substring("source=".length()))
                    .findFirst()
                    .orElseThrow(() -> CommandException.error(host.name() + ": has no route to the manager at "
                            + manager + "; connect it to that network"));
        }
        var interfaceName = chosenInterface.isEmpty() ? host.facts().defaultRouteInterface() : chosenInterface;
        return host.facts().addresses().stream()
                .filter(address -> address.interfaceName().equals(interfaceName))
                .map(address -> address.ip().toString())
                .findFirst()
                .orElseThrow(() -> CommandException.error(host.name() + ": found no IPv4 address on "
                        + (interfaceName.isEmpty() ? "a default route" : interfaceName)
                        + "; check ip -4 address there, and specify --interface"));
    }

    /**
     * Probes every address from every host. For a new host, a refused connection counts as reachable: no daemon listens
     * there yet, and a firewall would have dropped the packets.
     */
    private static List<String> connectivityProblems(Probe probe, List<String> addresses)
            throws CommandException, InterruptedException {
        var problems = new ArrayList<String>();
        if (Set.copyOf(addresses).size() < addresses.size()) {
            return List.of("several hosts have the same address: " + String.join(", ", addresses));
        }
        var managers = probe.managers();
        var deferred = new HashSet<String>();
        for (int index = 0; index < addresses.size(); index++) {
            if (probe.opensLater().test(probe.hosts().get(index))) {
                deferred.add(addresses.get(index));
            }
        }
        probe.peers().stream()
                .filter(probe.opensLater())
                .forEach(peer -> deferred.add(peer.facts().advertisedAddress()));
        var targets = Stream.concat(managers.stream(), addresses.stream().map(address -> address + ":" + PORT))
                .filter(target -> !deferred.contains(withoutPort(target)))
                .distinct()
                .toList();
        for (var host :
                Stream.concat(probe.hosts().stream(), probe.peers().stream()).toList()) {
            var results = host.shell()
                    .run(Stream.concat(Stream.of("probe"), targets.stream()).toList())
                    .lines()
                    .toList();
            for (var target : targets) {
                if (!results.contains(target + "=open")
                        && (managers.contains(target) || !results.contains(target + "=closed"))) {
                    problems.add(host.name() + ": cannot reach " + target);
                }
            }
        }
        return List.copyOf(problems);
    }

    private static String withoutPort(String address) {
        return address.replaceFirst(":[0-9]+$", "").replaceAll("[\\[\\]]", "");
    }
}
