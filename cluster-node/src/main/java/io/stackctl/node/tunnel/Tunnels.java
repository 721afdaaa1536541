package io.stackctl.node.tunnel;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.node.agent.task.NetworkJoiner;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.NodePicture;
import io.stackctl.view.Transit;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the containers of this node reach those of other nodes on the same network. */
public final class Tunnels implements NetworkJoiner {
    /** This node's interface on the way by which nodes pass on what comes to published ports. */
    public static final String TRANSIT = TransitDevice.NAME;

    /** The interface by which the packets of encrypted networks come. */
    public static final String WIREGUARD = WireguardDevice.NAME;

    private static final Logger LOG = LoggerFactory.getLogger(Tunnels.class);

    private Optional<HostProgram> ip = Optional.empty();
    private Optional<HostProgram> fdb = Optional.empty();
    private final NodeId node;
    private final String address;
    private final Supplier<List<String>> clusterHosts;
    private final VxlanSupport vxlan = new VxlanSupport();
    /** As it was last, while an interface waits for its address. */
    private Optional<DataPath> path = Optional.empty();

    private final Map<NetworkId, ForwardingEntries> joined = new HashMap<>();
    private final Map<NetworkId, ForeignAddresses> foreign = new HashMap<>();
    private Optional<NodePicture> latest = Optional.empty();
    /** No manager has said yet whether {@link #latest} still holds. */
    private boolean kept;

    /** A tunnel has not taken where the addresses of {@link #latest} are. */
    private boolean stale;

    private Optional<TransitDevice> transit = Optional.empty();
    private final WireguardDevice wireguard;

    /**
     * {@code address}: where other nodes send packets for containers here, or the interface that has it, whichever it is at the time;
     * empty for the one by which the node is known.
     */
    public Tunnels(NodeId node, String address) {
        this(node, address, List::of);
    }

    /** {@code clusterHosts}: the node's advertised address, then those of managers. They identify the interface whose MTU counts. */
    public Tunnels(NodeId node, String address, Supplier<List<String>> clusterHosts) {
        this.clusterHosts = clusterHosts;
        this.node = node;
        this.address = address;
        this.wireguard = new WireguardDevice(node.value());
        find();
    }

    /** Whoever installs the package need not restart the daemon. */
    private void find() {
        ip = ip.or(() -> HostProgram.find("ip"));
        fdb = fdb.or(() -> HostProgram.find("bridge"));
    }

    /** How this node takes part in networks over several nodes; empty when its kernel or programs do not let it. */
    public synchronized Optional<DataPath> describe() {
        find();
        path = ip.isPresent() && fdb.isPresent() && vxlan.isThere(ip.get())
                ? Underlay.path(address, clusterHosts.get())
                        .map(found -> found.withWireguardKey(
                                wireguard.publicKey(ip.orElseThrow()).orElse("")))
                        .or(() -> path)
                : Optional.empty();
        return path;
    }

    /** The engine has made the network's bridge, or may have made it anew. */
    @Override
    public synchronized void join(NetworkAssignment network) throws IOException {
        if (isEncrypted(network) && awaitsAddress()) {
            // Its tasks start all the same, as they were told.
            return;
        }
        lead(network);
        if (isEncrypted(network) && joined.containsKey(network.id())) {
            reachPeers();
        }
    }

    private void lead(NetworkAssignment network) throws IOException {
        if (network.tunnel().isEmpty() || ip.isEmpty() || fdb.isEmpty()) {
            return;
        }
        var device = new TunnelDevice(ip.get(), fdb.get(), network.id(), node);
        if (!device.hasBridge()) {
            return;
        }
        boolean encrypted = network.tunnel().get().vxlan().encrypted();
        if (encrypted && way().isEmpty()) {
            // Nobody has said yet by which address the others know this node, or there are none.
            return;
        }
        if (!device.joins() || !joined.containsKey(network.id())) {
            if (encrypted) {
                var way = way().orElseThrow();
                if (awaitsAddress()) {
                    throw new IOException("no interface has " + own(way) + ", by which other nodes knew this one:"
                            + " encrypted networks wait for that address, or for a manager");
                }
                int mtu = WireguardDevice.mtu(underlayMtu(), device.mtu());
                wireguard.hold(ip.get(), own(way), way.wireguardPort(), mtu);
            }
            device.join(network.tunnel().get(), encrypted ? way().map(Tunnels::own) : Optional.empty());
            joined.put(network.id(), device.entries(encrypted, network.ipv6()));
        }
        if (network.ipv6().isPresent()) {
            device.nameBridge(network.gateway());
        }
        if (latest.isPresent()) {
            tell(network.id(), latest.get());
        }
    }

    /**
     * Whether no interface has the address that this node had before the daemon began. As long as no manager says that it still is this
     * node's, such as behind NAT, it may be another machine's, which would not be reached any more if this one took it.
     */
    private boolean awaitsAddress() throws IOException {
        var own = way().map(Tunnels::own).filter(known -> kept && !known.equals(address));
        return own.isPresent()
                && Underlay.having(own.get()).isEmpty()
                && !(ip.isPresent() && wireguard.has(ip.get(), own.get()));
    }

    /** By which nodes reach each other, once there are several. */
    private Optional<Transit> way() {
        return latest.flatMap(NodePicture::transit)
                .filter(transit -> transit.nodes().containsKey(transit.own()));
    }

    private static String own(Transit transit) {
        return Optional.ofNullable(transit.nodes().get(transit.own())).orElseThrow();
    }

    /** Those with tasks on encrypted networks of this node, and no others: nobody else is to send anything into them. */
    private void reachPeers() throws IOException {
        var behind = new TreeSet<String>();
        for (var network : encrypted()) {
            foreign.getOrDefault(network, ForeignAddresses.NONE)
                    .foreign()
                    .values()
                    .forEach(behind::add);
        }
        var peers = new TreeMap<String, String>();
        way().ifPresent(way -> way.keys().forEach((node, key) -> {
            var underlay = Optional.ofNullable(way.nodes().get(node)).filter(behind::contains);
            if (underlay.isPresent() && WireguardKey.isKey(key)) {
                peers.put(key, underlay.get());
            }
        }));
        try {
            wireguard.reach(peers);
        } catch (IOException refused) {
            stale = true;
            throw refused;
        }
    }

    /** The encrypted networks that lead to other nodes. */
    private List<NetworkId> encrypted() {
        return latest.stream()
                .flatMap(picture -> picture.networks().values().stream())
                .filter(Tunnels::isEncrypted)
                .map(NetworkAssignment::id)
                .filter(joined::containsKey)
                .toList();
    }

    private static boolean isEncrypted(NetworkAssignment network) {
        return network.tunnel().filter(tunnel -> tunnel.vxlan().encrypted()).isPresent();
    }

    /**
     * Whether that node answers to encrypted packets; empty when this one shares no encrypted network with it.
     *
     * @param other its address on the transit
     */
    public synchronized Optional<Boolean> encryptedWay(Ipv4Address other) {
        try {
            var key = way().map(Transit::keys).map(keys -> keys.get(other));
            return key.isPresent() ? wireguard.answers(key.get(), Instant.now()) : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Where the addresses of each network are by now; when this returns, packets go there.
     *
     * @throws IOException something could not be had; all else follows
     */
    public synchronized void follow(NodePicture picture) throws IOException {
        kept = false;
        followAll(picture);
    }

    /** Follows what an earlier life of the daemon kept on disk. Since then another machine may have got this one's address. */
    public synchronized void resume(NodePicture picture) throws IOException {
        kept = true;
        followAll(picture);
    }

    private void followAll(NodePicture picture) throws IOException {
        boolean first = latest.isEmpty();
        if (!TunnelDevice.settings(latest).equals(TunnelDevice.settings(Optional.of(picture)))) {
            // The devices have the port in them, and encrypted ones this node's address: each is made anew.
            joined.clear();
        }
        latest = Optional.of(picture);
        stale = false;
        var troubles = new Troubles();
        for (var network : picture.networks().values()) {
            troubles.collect(() -> lead(network));
        }
        troubles.collect(() -> followTransit(picture));
        for (var left : new HashSet<>(joined.keySet())) {
            var network = Optional.ofNullable(picture.networks().get(left));
            if (network.flatMap(NetworkAssignment::tunnel).isEmpty()) {
                leave(left);
            }
        }
        troubles.collect(() -> {
            if (!encrypted().isEmpty()) {
                reachPeers();
            } else if (picture.networks().values().stream().noneMatch(Tunnels::isEncrypted)) {
                wireguard.remove(ip);
            }
        });
        if (first) {
            var staying = new ArrayList<>(List.of(TRANSIT, WIREGUARD));
            picture.networks().values().stream()
                    .filter(network -> network.tunnel().isPresent())
                    .forEach(network -> staying.add(TunnelDevice.name(network.id())));
            sweep(staying);
        }
        troubles.throwFirst();
    }

    private void followTransit(NodePicture picture) throws IOException {
        if (picture.transit().filter(TransitDevice::leadsAnywhere).isPresent() && ip.isPresent() && fdb.isPresent()) {
            transit = transit.or(() -> Optional.of(new TransitDevice(ip.get(), fdb.get())));
            try {
                transit.get().follow(picture.transit().get(), node.value(), this::underlayMtu);
            } finally {
                stale |= transit.get().isStale();
            }
        }
    }

    private int underlayMtu() {
        return Underlay.mtu(address, clusterHosts.get());
    }

    /** Whether a tunnel still sends packets where an older picture said. One that cannot be made at all leads nobody astray. */
    public synchronized boolean isStale() {
        return stale;
    }

    /** Whether there are nodes on other machines; empty until the managers have said so. */
    public synchronized Optional<Boolean> leadAnywhere() {
        return latest.flatMap(NodePicture::transit).map(TransitDevice::leadsAnywhere);
    }

    /**
     * Puts back what something outside has taken away, such as a program that keeps the machine's network as its own files say.
     * Cheap while nothing is missing.
     */
    public synchronized void restore() {
        if (latest.isEmpty() || (joined.isEmpty() && transit.isEmpty())) {
            return;
        }
        try {
            var kernel = KernelEntries.read(ip.orElseThrow(), fdb.orElseThrow());
            boolean whole = transit.isEmpty()
                    || latest.get().transit().isEmpty()
                    || transit.get().isWhole(latest.get().transit().get(), node.value(), kernel);
            if (!encrypted().isEmpty() && !wireguard.isWhole()) {
                joined.keySet().removeAll(encrypted());
                whole = false;
            }
            for (var network : Set.copyOf(joined.keySet())) {
                var device = new TunnelDevice(ip.get(), fdb.get(), network, node);
                var entries = Optional.ofNullable(joined.get(network));
                if (device.hasBridge()
                        && !(device.joins()
                                && entries.map(told -> told.areIn(kernel)).orElse(false))) {
                    joined.remove(network);
                    whole = false;
                }
            }
            if (!whole) {
                LOG.warn(
                        "something has changed the interfaces by which containers reach other nodes: putting them back");
                followAll(latest.get());
            }
        } catch (IOException failure) {
            LOG.warn("cannot look after the interfaces between nodes: {}", failure.getMessage());
        }
    }

    /** The node is in no cluster any more: nothing of its tunnels stays on the machine. */
    public synchronized void removeAll() {
        joined.clear();
        sweep(List.of());
    }

    private void tell(NetworkId network, NodePicture picture) throws IOException {
        var here = picture.transit().map(way -> way.nodes().get(way.own()));
        var next = foreign.getOrDefault(network, ForeignAddresses.NONE)
                .next(picture.endpoints().getOrDefault(network, Table.empty()), here);
        foreign.put(network, next);
        try {
            Optional.ofNullable(joined.get(network)).orElseThrow().set(next.besides(own(network, picture)));
        } catch (IOException refused) {
            stale = true;
            throw refused;
        }
    }

    private static List<Ipv4Address> own(NetworkId network, NodePicture picture) {
        return picture.transit().isPresent()
                ? List.of()
                : Stream.concat(
                                Optional.ofNullable(picture.networks().get(network)).stream()
                                        .map(NetworkAssignment::gateway),
                                picture.tasks().values().stream()
                                        .flatMap(task -> task.addresses().stream())
                                        .filter(given -> given.network().equals(network))
                                        .map(given -> given.address()))
                        .toList();
    }

    private void leave(NetworkId network) {
        foreign.remove(network);
        if (joined.remove(network) != null) {
            remove(TunnelDevice.name(network));
        }
    }

    private void remove(String device) {
        try {
            ip.orElseThrow().run("", "link", "del", device);
            if (device.equals(TRANSIT)) {
                ReturnRoutes.removeAll(ip.orElseThrow());
            }
        } catch (IOException failure) {
            LOG.warn("the interface {} of a network that this node has left stays: {}", device, failure.getMessage());
        }
    }

    /** Removes what an earlier life of the daemon left of networks that the node is not on any more. */
    private void sweep(List<String> staying) {
        try {
            var left = new ArrayList<>(TunnelDevice.all(node));
            left.removeAll(staying);
            // With it the kernel removes the devices that send by it.
            left.sort(Comparator.comparing(WIREGUARD::equals));
            left.forEach(this::remove);
        } catch (IOException failure) {
            LOG.warn("cannot look for interfaces that were left behind: {}", failure.getMessage());
        }
    }
}
