package io.stackctl.inspect;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import java.util.Optional;
import java.util.TreeMap;

/** Renders a network in Engine API format, as a top-level object or embedded in a task. */
public final class NetworkDetails {
    static final String VXLAN_IDS_OPTION = "com.docker.network.driver.overlay.vxlanid_list";

    private NetworkDetails() {}

    /** Shows the gateway that containers on the given node use, unless the network's spec sets one. */
    public static Fields of(Network network, NodeId node) {
        return inspected(network, Optional.ofNullable(network.gateways().get(node)))
                .alone();
    }

    static Fields attached(Network network) {
        return inspected(network, Optional.empty()).attached();
    }

    private static InspectedNetwork inspected(Network network, Optional<Ipv4Address> nodeGateway) {
        var spec = network.spec();
        var options = new TreeMap<>(spec.driverOptions());
        network.vxlan()
                .map(Vxlan::id)
                .ifPresent(number -> options.putIfAbsent(VXLAN_IDS_OPTION, Integer.toString(number)));
        if (network.vxlan().filter(Vxlan::encrypted).isPresent() && (!spec.encrypted() || spec.declinesEncryption())) {
            options.put(NetworkSpec.ENCRYPTED, "");
        }
        return new InspectedNetwork(
                network.id().value(),
                spec.name(),
                network.createdAt(),
                spec.driver(),
                options,
                spec.labels(),
                spec.internal(),
                spec.attachable(),
                network.name().equals(NetworkSpec.INGRESS),
                network.subnet().map(subnet -> addresses(subnet, spec, nodeGateway)),
                network.ipv6()
                        .flatMap(ipv6Subnet -> network.subnet()
                                .map(subnet -> new InspectedNetwork.Addresses(
                                        ipv6Subnet.toString(),
                                        "",
                                        ipv6Subnet
                                                .deriveFrom(gateway(subnet, spec, nodeGateway))
                                                .toString()))));
    }

    private static InspectedNetwork.Addresses addresses(
            Subnet subnet, NetworkSpec spec, Optional<Ipv4Address> nodeGateway) {
        var requested = spec.pools().stream().findFirst();
        return new InspectedNetwork.Addresses(
                subnet.toString(),
                requested.flatMap(NetworkSpec.Pool::range).map(Subnet::toString).orElse(""),
                gateway(subnet, spec, nodeGateway).toString());
    }

    private static Ipv4Address gateway(Subnet subnet, NetworkSpec spec, Optional<Ipv4Address> nodeGateway) {
        return spec.pools().stream()
                .findFirst()
                .flatMap(NetworkSpec.Pool::gateway)
                .or(() -> nodeGateway)
                .orElseGet(subnet::first);
    }
}
