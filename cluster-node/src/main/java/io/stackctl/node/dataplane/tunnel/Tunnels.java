package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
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

/** Connects this node's containers to containers on other nodes in the same overlay network. */
public final class Tunnels implements NetworkJoiner {
    /** This node's interface on the transit network, over which nodes forward connections to published ports. */
    public static final String TRANSIT = TransitDevice.NAME;

    /** The interface that carries the traffic of encrypted networks. */
    public static final String WIREGUARD = WireguardDevice.NAME;

    private static final Logger LOG = LoggerFactory.getLogger(Tunnels.class);

    private Optional<HostProgram> ip = Optional.empty();
    private Optional<HostProgram> fdb = Optional.empty();
    private final NodeId node;
    private final String address;
    private final Supplier<List<String>> clusterHosts;
    private final VxlanSupport vxlan = new VxlanSupport();
    /** The last known data path, used while the interface has no address. */
    private Optional<DataPath> path = Optional.empty();

    private final Map<NetworkId, ForwardingEntries> forwardingByNetwork = new HashMap<>();
    private final Map<NetworkId, RemoteAddresses> remoteAddresses = new HashMap<>();
    private Optional<DesiredNodeState> latest = Optional.empty();
    /** True until a manager has confirmed that {@link #latest} is still current. */
    private boolean stateIsUnconfirmed;

    /** Whether a tunnel failed to apply the address locations in {@link #latest}. */
    private boolean stale;

    /** The source of all tunnels except those of encrypted networks. */
    private TunnelSource source = TunnelSource.ROUTED;

    private Optional<TransitDevice> transit = Optional.empty();
    private final WireguardDevice wireguard;

    /**
     * {@code address} is the address to which other nodes send overlay traffic, or an interface whose current address
     * is used. If empty, the node's advertised address is used.
     */
    public Tunnels(NodeId node, String address) {
        this(node, address, List::of);
    }

    /**
     * {@code clusterHosts} supplies the node's advertised address, then the managers' addresses. They identify the
     * interface whose MTU is used.
     */
    public Tunnels(NodeId node, String address, Supplier<List<String>> clusterHosts) {
        this.clusterHosts = clusterHosts;
        this.node = node;
        this.address = address;
        this.wireguard = new WireguardDevice(node.value());
        findPrograms();
    }

    /** Looks again for programs that are missing, so that iproute2 can be installed without restarting the daemon. */
    private void findPrograms() {
        ip = ip.or(() -> HostProgram.find("ip"));
        fdb = fdb.or(() -> HostProgram.find("bridge"));
    }

    /**
     * Returns how this node takes part in overlay networks, or empty if the kernel or the installed programs do not
     * support them.
     */
    public synchronized Optional<DataPath> describe() {
        findPrograms();
        path = ip.isPresent() && fdb.isPresent() && vxlan.isAvailable(ip.get())
                ? Underlay.path(address, clusterHosts.get())
                        .map(found -> found.withWireguardKey(
                                wireguard.publicKey(ip.orElseThrow()).orElse("")))
                        .or(() -> path)
                : Optional.empty();
        return path;
    }

    /** Called after the engine has created, or may have recreated, the network's bridge. */
    @Override
    public synchronized void join(NetworkAssignment network) throws IOException {
        if (isEncrypted(network) && awaitsAddressConfirmation()) {
            // Skip the tunnel without failing, so that the network's tasks still start.
            return;
        }
        ensureTunnel(network);
        if (isEncrypted(network) && forwardingByNetwork.containsKey(network.id())) {
            updateWireguardPeers();
        }
    }

    private void ensureTunnel(NetworkAssignment network) throws IOException {
        if (network.tunnel().isEmpty() || ip.isEmpty() || fdb.isEmpty()) {
            return;
        }
        var device = new TunnelDevice(ip.get(), fdb.get(), network.id(), node);
        if (!device.hasBridge()) {
            return;
        }
        boolean encrypted = network.tunnel().get().vxlan().encrypted();
        if (encrypted && transitNetwork().isEmpty()) {
            // This node's address is not known yet, or there are no other nodes.
            return;
        }
        if (!device.isAttached() || !forwardingByNetwork.containsKey(network.id())) {
            if (encrypted) {
                var transit = transitNetwork().orElseThrow();
                if (awaitsAddressConfirmation()) {
                    throw new IOException("no interface has " + underlayAddress(transit)
                            + ", this node's last known address; encrypted networks are unavailable until that address "
                            + "returns or a manager is reachable");
                }
                int mtu = WireguardDevice.mtu(underlayMtu(), device.mtu());
                wireguard.ensure(ip.get(), underlayAddress(transit), transit.wireguardPort(), mtu);
            }
            device.attach(
                    network.tunnel().get(),
                    encrypted
                            ? TunnelSource.encrypted(
                                    underlayAddress(transitNetwork().orElseThrow()))
                            : source);
            forwardingByNetwork.put(network.id(), device.entries(encrypted, network.ipv6()));
        }
        if (network.ipv6().isPresent()) {
            device.setBridgeMac(network.gateway());
        }
        if (latest.isPresent()) {
            applyForwarding(network.id(), latest.get());
        }
    }

    /**
     * Whether this node's saved address is on no local interface and no manager has confirmed it yet. Behind NAT, the
     * address is normally on no interface, and the node assigns it to its WireGuard device. But an unconfirmed address
     * may now belong to another host, which that would make unreachable.
     */
    private boolean awaitsAddressConfirmation() throws IOException {
        var savedAddress = transitNetwork()
                .map(Tunnels::underlayAddress)
                .filter(candidate -> stateIsUnconfirmed && !candidate.equals(address));
        return savedAddress.isPresent()
                && Underlay.findInterface(savedAddress.get()).isEmpty()
                && !(ip.isPresent() && wireguard.hasAddress(ip.get(), savedAddress.get()));
    }

    /** Returns the transit network, which exists once there are several nodes. */
    private Optional<Transit> transitNetwork() {
        return latest.flatMap(DesiredNodeState::transit)
                .filter(transit -> transit.nodes().containsKey(transit.own()));
    }

    private static String underlayAddress(Transit transit) {
        return Optional.ofNullable(transit.nodes().get(transit.own())).orElseThrow();
    }

    /**
     * Configures as peers only the nodes with tasks on this node's encrypted networks, so that no other node can send
     * traffic into them.
     */
    private void updateWireguardPeers() throws IOException {
        var nodeAddresses = new TreeSet<String>();
        for (var network : encryptedNetworks()) {
            remoteAddresses
                    .getOrDefault(network, RemoteAddresses.NONE)
                    .remote()
                    .values()
                    .forEach(nodeAddresses::add);
        }
        var peers = new TreeMap<String, String>();
        transitNetwork()
                .ifPresent(transit -> transit.keys().forEach((node, key) -> {
                    var underlay =
                            Optional.ofNullable(transit.nodes().get(node)).filter(nodeAddresses::contains);
                    if (underlay.isPresent() && WireguardKey.isKey(key)) {
                        peers.put(key, underlay.get());
                    }
                }));
        try {
            wireguard.setPeers(peers);
        } catch (IOException refused) {
            stale = true;
            throw refused;
        }
    }

    /** Returns the encrypted networks that are connected to other nodes. */
    private List<NetworkId> encryptedNetworks() {
        return latest.stream()
                .flatMap(nodeState -> nodeState.networks().values().stream())
                .filter(Tunnels::isEncrypted)
                .map(NetworkAssignment::id)
                .filter(forwardingByNetwork::containsKey)
                .toList();
    }

    private static boolean isEncrypted(NetworkAssignment network) {
        return network.tunnel().filter(tunnel -> tunnel.vxlan().encrypted()).isPresent();
    }

    /**
     * Whether the node responds to encrypted packets; empty if this node shares no encrypted network with it.
     *
     * @param other the node's transit address
     */
    public synchronized Optional<Boolean> respondsEncrypted(Ipv4Address other) {
        try {
            var key = transitNetwork().map(Transit::keys).map(keys -> keys.get(other));
            return key.isPresent() ? wireguard.responds(key.get(), Instant.now()) : Optional.empty();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Applies the current location of every address. When this returns, packets are sent there.
     *
     * @throws IOException if a step failed; all other steps are still applied
     */
    public synchronized void apply(DesiredNodeState nodeState) throws IOException {
        stateIsUnconfirmed = false;
        applyAll(nodeState);
    }

    /**
     * Applies the state that an earlier run of the daemon saved to disk. Another host may have received this host's
     * address since then.
     */
    public synchronized void resume(DesiredNodeState nodeState) throws IOException {
        stateIsUnconfirmed = true;
        applyAll(nodeState);
    }

    private void applyAll(DesiredNodeState nodeState) throws IOException {
        boolean first = latest.isEmpty();
        if (!TunnelDevice.immutableSettings(latest).equals(TunnelDevice.immutableSettings(Optional.of(nodeState)))) {
            // The port, and this node's address for encrypted networks, are fixed when a device is created, so
            // recreate all devices.
            forwardingByNetwork.clear();
        }
        boolean nodesChanged = !latest.flatMap(DesiredNodeState::transit).equals(nodeState.transit());
        latest = Optional.of(nodeState);
        stale = false;
        var failures = new FailureCollector();
        if (nodesChanged) {
            failures.collect(this::updateSource);
        }
        for (var network : nodeState.networks().values()) {
            failures.collect(() -> ensureTunnel(network));
        }
        failures.collect(() -> applyTransit(nodeState));
        for (var networkId : new HashSet<>(forwardingByNetwork.keySet())) {
            var network = Optional.ofNullable(nodeState.networks().get(networkId));
            if (network.flatMap(NetworkAssignment::tunnel).isEmpty()) {
                leave(networkId);
            }
        }
        failures.collect(() -> {
            if (!encryptedNetworks().isEmpty()) {
                updateWireguardPeers();
            } else if (nodeState.networks().values().stream().noneMatch(Tunnels::isEncrypted)) {
                wireguard.remove(ip);
            }
        });
        if (first) {
            var retained = new ArrayList<>(List.of(TRANSIT, WIREGUARD));
            nodeState.networks().values().stream()
                    .filter(network -> network.tunnel().isPresent())
                    .forEach(network -> retained.add(TunnelDevice.name(network.id())));
            removeAllExcept(retained);
        }
        failures.throwFirst();
    }

    /** Follows the host's addresses and routes. Returns whether the devices must be recreated for that. */
    private boolean updateSource() throws IOException {
        Optional<Transit> nodes = transitNetwork();
        TunnelSource wanted = nodes.isPresent()
                ? Underlay.source(
                        underlayAddress(nodes.get()), nodes.get().nodes().values())
                : TunnelSource.ROUTED;
        if (wanted.equals(source)) {
            return false;
        }
        source = wanted;
        forwardingByNetwork.clear();
        return true;
    }

    private void applyTransit(DesiredNodeState nodeState) throws IOException {
        if (nodeState.transit().filter(TransitDevice::hasRemoteHosts).isPresent()
                && ip.isPresent()
                && fdb.isPresent()) {
            transit = transit.or(() -> Optional.of(new TransitDevice(ip.get(), fdb.get())));
            try {
                transit.get().apply(nodeState.transit().get(), source, node.value(), this::underlayMtu);
            } finally {
                stale |= transit.get().isStale();
            }
        }
    }

    private int underlayMtu() {
        return Underlay.mtu(address, clusterHosts.get());
    }

    /**
     * Whether a tunnel still forwards packets according to an older state. A tunnel that could not be created does not
     * count, because it cannot misroute traffic.
     */
    public synchronized boolean isStale() {
        return stale;
    }

    /** Whether there are nodes on other hosts; empty until the managers have sent that information. */
    public synchronized Optional<Boolean> hasRemoteHosts() {
        return latest.flatMap(DesiredNodeState::transit).map(TransitDevice::hasRemoteHosts);
    }

    /**
     * Restores interfaces and entries that another program, such as a network manager, has removed. Cheap when nothing
     * is missing.
     */
    public synchronized void restore() {
        if (latest.isEmpty() || (forwardingByNetwork.isEmpty() && transit.isEmpty())) {
            return;
        }
        try {
            if (updateSource()) {
                applyAll(latest.get());
                return;
            }
            // The only node of a cluster has no entries to look for.
            boolean hasEntries = transit.filter(TransitDevice::hasEntries).isPresent()
                    || !forwardingByNetwork.values().stream().allMatch(ForwardingEntries::isEmpty);
            var kernel = hasEntries ? KernelEntries.read(ip.orElseThrow(), fdb.orElseThrow()) : KernelEntries.NONE;
            boolean intact = transit.isEmpty()
                    || latest.get().transit().isEmpty()
                    || transit.get().isIntact(latest.get().transit().get(), node.value(), kernel);
            if (!encryptedNetworks().isEmpty() && !wireguard.isIntact()) {
                forwardingByNetwork.keySet().removeAll(encryptedNetworks());
                intact = false;
            }
            for (var network : Set.copyOf(forwardingByNetwork.keySet())) {
                var device = new TunnelDevice(ip.get(), fdb.get(), network, node);
                var entries = Optional.ofNullable(forwardingByNetwork.get(network));
                if (device.hasBridge()
                        && !(device.isAttached()
                                && entries.map(applied -> applied.existIn(kernel))
                                        .orElse(false))) {
                    forwardingByNetwork.remove(network);
                    intact = false;
                }
            }
            if (!intact) {
                LOG.warn("another program changed the overlay network interfaces; restoring them");
                applyAll(latest.get());
            }
        } catch (IOException failure) {
            LOG.warn("cannot check or restore the overlay network interfaces: {}", failure.getMessage());
        }
    }

    /** Removes all of the node's tunnels from the host when the node leaves the cluster. */
    public synchronized void removeAll() {
        forwardingByNetwork.clear();
        removeAllExcept(List.of());
    }

    private void applyForwarding(NetworkId network, DesiredNodeState nodeState) throws IOException {
        var localNode = nodeState.transit().map(transit -> transit.nodes().get(transit.own()));
        var next = remoteAddresses
                .getOrDefault(network, RemoteAddresses.NONE)
                .next(nodeState.endpoints().getOrDefault(network, Table.empty()), localNode);
        remoteAddresses.put(network, next);
        try {
            Optional.ofNullable(forwardingByNetwork.get(network))
                    .orElseThrow()
                    .set(next.excluding(localAddresses(network, nodeState)));
        } catch (IOException refused) {
            stale = true;
            throw refused;
        }
    }

    private static List<Ipv4Address> localAddresses(NetworkId network, DesiredNodeState nodeState) {
        return nodeState.transit().isPresent()
                ? List.of()
                : Stream.concat(
                                Optional.ofNullable(nodeState.networks().get(network)).stream()
                                        .map(NetworkAssignment::gateway),
                                nodeState.tasks().values().stream()
                                        .flatMap(task -> task.addresses().stream())
                                        .filter(assigned -> assigned.network().equals(network))
                                        .map(assigned -> assigned.address()))
                        .toList();
    }

    private void leave(NetworkId network) {
        remoteAddresses.remove(network);
        if (forwardingByNetwork.remove(network) != null) {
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
            LOG.warn(
                    "cannot remove the interface {} of a network that this node has left: {}",
                    device,
                    failure.getMessage());
        }
    }

    /** Removes devices that an earlier run of the daemon left for networks that the node is no longer on. */
    private void removeAllExcept(List<String> retained) {
        try {
            var leftovers = new ArrayList<>(TunnelDevice.all(node));
            leftovers.removeAll(retained);
            // Remove WireGuard last, because the kernel also removes the devices that send through it.
            leftovers.sort(Comparator.comparing(WIREGUARD::equals));
            leftovers.forEach(this::remove);
        } catch (IOException failure) {
            LOG.warn("cannot list leftover interfaces: {}", failure.getMessage());
        }
    }
}
