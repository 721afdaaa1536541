package io.stackctl.node.network;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.node.dns.Directory;
import io.stackctl.node.dns.DnsTable;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.network.NodeClients.Here;
import io.stackctl.node.tunnel.Inet;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.view.DnsZone;
import io.stackctl.view.NodePicture;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names of a node's picture. Of the addresses behind a name only those are given out that lead somewhere from this node: tasks on it, and on
 * a network with a tunnel all tasks of nodes that have one as well, and services' own. One that leads nowhere costs its caller a time-out.
 */
final class PictureNames implements Directory {
    private static final int NAME_MOST = 253;
    private static final Pattern HOST_NAME = Pattern.compile("[\\p{Alnum}_-]{1,63}(\\.[\\p{Alnum}_-]{1,63})*");

    private final NodePicture picture;
    private final Table<Ipv4Address, Here> here;
    private final Ipv6Addresses ipv6;
    private final Map<String, Boolean> shared = new ConcurrentHashMap<>();

    /** {@code clients}: those of the picture. */
    PictureNames(NodePicture picture, NodeClients clients) {
        this.picture = picture;
        this.here = clients.byAddress();
        this.ipv6 = new Ipv6Addresses(picture);
    }

    private Optional<Here> find(InetAddress address) {
        return Ipv4Address.parse(address.getHostAddress()).flatMap(here::get);
    }

    @Override
    public Optional<DnsTable.Client> client(InetAddress asking) {
        return find(asking).map(Here::client).or(() -> joined(asking));
    }

    /** One that is no task has an address from the engine's own part of a network. */
    private Optional<DnsTable.Client> joined(InetAddress asking) {
        return Ipv4Address.parse(asking.getHostAddress())
                .flatMap(address -> picture.networks().values().stream()
                        .filter(network -> network.range()
                                .filter(range -> range.contains(address))
                                .isPresent())
                        .findFirst()
                        .map(network ->
                                DnsTable.Client.joined(List.of(network.id().value()))));
    }

    /**
     * A name without an address that leads anywhere is known all the same: it is answered at once with "no address". It exists, and
     * nobody else may be asked for it.
     */
    @Override
    public Optional<List<InetAddress>> addresses(String network, String name, Optional<String> stack) {
        var id = new NetworkId(network);
        var zone = Optional.ofNullable(picture.zones().get(id));
        // What a client asks for may look like a name that is there for one stack alone.
        if (zone.isEmpty() || DnsZone.stack(name).isPresent()) {
            return Optional.empty();
        }
        var meant = stack.filter(_ -> isShared(network, zone.get()))
                .map(own -> DnsZone.ofStack(name, own))
                .orElse(name);
        return Optional.ofNullable(zone.get().names().get(meant))
                .map(all -> all.stream()
                        .filter(address -> leadsSomewhere(id, address))
                        .flatMap(address ->
                                Stream.concat(Stream.of(Inet.of(address)), ipv6.of(id, address).map(Inet::of).stream()))
                        .toList());
    }

    private boolean isShared(String network, DnsZone zone) {
        return shared.computeIfAbsent(
                network,
                _ -> zone.names().keySet().stream()
                        .anyMatch(name -> DnsZone.stack(name).isPresent()));
    }

    private boolean leadsSomewhere(NetworkId network, Ipv4Address address) {
        return here.contains(address)
                || picture.endpoints().getOrDefault(network, Table.empty()).contains(address)
                || picture.services().getOrDefault(network, Table.empty()).contains(address);
    }

    private Optional<Ipv4Address> ipv4(String network, InetAddress address) {
        var text = address.getHostAddress();
        return Ipv4Address.parse(text)
                .or(() -> ipv6.subnet(new NetworkId(network))
                        .flatMap(subnet -> Ipv6Address.parse(text).flatMap(subnet::ipv4)));
    }

    /** As container names are: service, slot or node, task; what is no name of a host is left out. */
    @Override
    public Optional<String> host(String network, InetAddress address) {
        return ipv4(network, address)
                .flatMap(here::get)
                .filter(found -> found.network().value().equals(network))
                .map(found -> Labels.containerName(found.task()))
                .filter(name ->
                        name.length() <= NAME_MOST && HOST_NAME.matcher(name).matches());
    }
}
