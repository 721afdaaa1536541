package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import io.stackctl.view.Tunnel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The desired state that managers send to the first of two nodes. Each node has one container on each network. */
record TwoNodes(int own, int other) {
    static Ipv4Address transit(int node) {
        return Ipv4Address.parse("198.19.0." + node).orElseThrow();
    }

    static Ipv4Address container(int node) {
        return Ipv4Address.parse("10.50.0." + node).orElseThrow();
    }

    static String underlay(int node) {
        return "172.31.0." + node;
    }

    NetworkAssignment network(NetworkId id, int vxlan, int mtu, boolean encrypted) {
        var options = encrypted ? Immutable.sorted(Map.of("encrypted", "")) : Immutable.<String, String>emptyMap();
        var spec = new NetworkSpec(id.value(), "overlay", options, false, false, Immutable.emptyMap(), List.of());
        var tunnel = new Tunnel(new Vxlan(vxlan, mtu, encrypted), ClusterSettings.DATA_PATH_PORT);
        return new NetworkAssignment(
                id,
                spec,
                Subnet.parse("10.50.0.0/24").orElseThrow(),
                container(own),
                Optional.of(tunnel),
                Optional.empty(),
                Optional.empty());
    }

    /** {@code keys} maps the nodes' transit addresses to their public keys. */
    DesiredNodeState nodeState(Map<Ipv4Address, String> keys, List<NetworkAssignment> shared) {
        var paths = Map.of(transit(own), underlay(own), transit(other), underlay(other));
        var nodes = new TransitNodes(
                Immutable.sorted(paths),
                Collections.emptySortedSet(),
                Immutable.sorted(keys),
                Collections.emptySortedSet());
        var networks = new TreeMap<NetworkId, NetworkAssignment>();
        var endpoints = new TreeMap<NetworkId, Table<Ipv4Address, String>>();
        for (var network : shared) {
            networks.put(network.id(), network);
            endpoints.put(
                    network.id(),
                    Table.<Ipv4Address, String>empty()
                            .with(container(own), underlay(own))
                            .with(container(other), underlay(other)));
        }
        return new DesiredNodeState(
                new Revision(1),
                new NodeId("node-" + own),
                Immutable.emptyMap(),
                networks,
                Immutable.emptyMap(),
                List.of(),
                endpoints,
                Optional.of(new Transit(
                        transit(own),
                        ClusterSettings.DATA_PATH_PORT,
                        Transit.USUAL_PREFIX,
                        nodes,
                        ClusterSettings.WIREGUARD_PORT)),
                Immutable.emptyMap());
    }
}
