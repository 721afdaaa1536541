package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.dataplane.NodeClients.LocalTask;
import io.stackctl.node.dataplane.dns.Directory;
import io.stackctl.node.dataplane.dns.DnsTable;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.docker.Labels;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.DnsHost;
import io.stackctl.view.DnsZone;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves DNS names from the desired node state. Returns only addresses that are reachable from this node: local
 * tasks, virtual IPs and, on a network with a tunnel, tasks on nodes that also have a tunnel. An unreachable address
 * would cost the client a timeout.
 */
final class NodeDnsDirectory implements Directory {
    private static final int MAX_NAME_LENGTH = 253;
    private static final Pattern HOST_NAME = Pattern.compile("[\\p{Alnum}_-]{1,63}(\\.[\\p{Alnum}_-]{1,63})*");

    private final DesiredNodeState nodeState;
    private final Table<Ipv4Address, LocalTask> localTasks;
    private final HostIndex hosts;
    private final Ipv6Addresses ipv6;
    private final Map<String, Boolean> stackScopedByNetwork = new ConcurrentHashMap<>();

    /** {@code clients} must be built from the same state. */
    NodeDnsDirectory(DesiredNodeState nodeState, NodeClients clients) {
        this.nodeState = nodeState;
        this.localTasks = clients.byAddress();
        this.hosts = clients.hosts();
        this.ipv6 = new Ipv6Addresses(nodeState);
    }

    private Optional<LocalTask> find(InetAddress address) {
        return Ipv4Address.parse(address.getHostAddress()).flatMap(localTasks::get);
    }

    @Override
    public Optional<DnsTable.Client> client(InetAddress client) {
        return find(client).map(LocalTask::client).or(() -> standaloneClient(client));
    }

    /**
     * Recognizes a standalone container by its address, which is in the part of the subnet that the engine allocates
     * from.
     */
    private Optional<DnsTable.Client> standaloneClient(InetAddress client) {
        return Ipv4Address.parse(client.getHostAddress())
                .flatMap(address -> nodeState.networks().values().stream()
                        .filter(network -> network.range()
                                .filter(range -> range.contains(address))
                                .isPresent())
                        .findFirst()
                        .map(network ->
                                DnsTable.Client.standalone(List.of(network.id().value()))));
    }

    /**
     * A name without a reachable address still exists: it gets an immediate empty response and must not be forwarded
     * upstream.
     */
    @Override
    public Optional<List<InetAddress>> addresses(
            String network, String name, Optional<String> stack, Optional<TaskKey> clientTask) {
        var id = new NetworkId(network);
        var zone = Optional.ofNullable(nodeState.zones().get(id));
        // Do not resolve a query that has the form of the internal names that are scoped to a single stack.
        if (zone.isEmpty() || DnsZone.stack(name).isPresent()) {
            return Optional.empty();
        }
        var scopedName = stack.filter(_ -> hasStackScopedNames(network, zone.get()))
                .map(clientStack -> DnsZone.ofStack(name, clientStack))
                .orElse(name);
        var gate = new HealthGate(
                nameOf(network),
                hosts.zone(id),
                clientTask.map(key -> nodeState.tasks().get(key)));
        // A service name wins over a hostname, so that it always resolves to the virtual IP.
        return Optional.ofNullable(zone.get().names().get(scopedName))
                .map(listed -> gate.ownAddress(id, name).orElseGet(() -> gate.resolveService(name, listed)))
                .or(() -> gate.resolveContainer(name, stack))
                .map(all -> all.stream()
                        .filter(address -> isRoutable(id, address))
                        .flatMap(address -> Stream.concat(
                                Stream.of(Inet.of(address)), ipv6.addressOf(id, address).map(Inet::of).stream()))
                        .toList());
    }

    @Override
    public boolean hasService(String network, String name) {
        var zone = nodeState.zones().get(new NetworkId(network));
        return zone != null && zone.hasService(name);
    }

    /**
     * Returns the network's name and ID. The ID is included because the engine names most networks by their ID, and
     * uses that name as the suffix in its responses to reverse lookups.
     */
    @Override
    public List<String> domains(String network) {
        return Stream.concat(nameOf(network).stream(), Stream.of(network))
                .map(domain -> domain.toLowerCase(Locale.ROOT))
                .toList();
    }

    private Optional<String> nameOf(String network) {
        return Optional.ofNullable(nodeState.networks().get(new NetworkId(network)))
                .map(known -> known.spec().name());
    }

    private boolean hasStackScopedNames(String network, DnsZone zone) {
        return stackScopedByNetwork.computeIfAbsent(
                network,
                _ -> zone.names().keySet().stream()
                        .anyMatch(name -> DnsZone.stack(name).isPresent()));
    }

    private boolean isRoutable(NetworkId network, Ipv4Address address) {
        return localTasks.contains(address)
                || nodeState.endpoints().getOrDefault(network, Table.empty()).contains(address)
                || nodeState.services().getOrDefault(network, Table.empty()).contains(address);
    }

    private Optional<Ipv4Address> ipv4(String network, InetAddress address) {
        var text = address.getHostAddress();
        return Ipv4Address.parse(text)
                .or(() -> ipv6.subnet(new NetworkId(network))
                        .flatMap(subnet -> Ipv6Address.parse(text).flatMap(subnet::ipv4)));
    }

    /**
     * Returns {@code CONTAINER.NETWORK} for a reverse lookup, as Docker does, or empty if that is not a valid host
     * name.
     */
    @Override
    public Optional<String> reverseLookup(String network, InetAddress address) {
        return ipv4(network, address)
                .flatMap(found -> containerName(new NetworkId(network), found))
                .flatMap(container -> nameOf(network).map(domain -> container + "." + domain))
                .filter(name -> name.length() <= MAX_NAME_LENGTH
                        && HOST_NAME.matcher(name).matches());
    }

    /** Falls back to this node's own tasks, because older managers send no container entries in DNS zones. */
    private Optional<String> containerName(NetworkId network, Ipv4Address address) {
        return hosts.zone(network)
                .all()
                .get(address)
                .map(DnsHost::name)
                .or(() -> localTasks
                        .get(address)
                        .filter(found -> found.network().equals(network))
                        .map(found -> Labels.containerName(found.task())));
    }
}
