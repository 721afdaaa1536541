package io.stackctl.cluster;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the traffic between nodes uses addresses that are routed on the Internet. */
public final class PublicAddresses {
    private static final List<Subnet> NOT_PUBLIC = Stream.of(
                    // Private networks, and the shared range that VPNs such as Tailscale use.
                    "10.0.0.0/8",
                    "172.16.0.0/12",
                    "192.168.0.0/16",
                    "100.64.0.0/10",
                    // Documentation and benchmarks.
                    "192.0.2.0/24",
                    "198.51.100.0/24",
                    "203.0.113.0/24",
                    "198.18.0.0/15",
                    // Local, multicast and reserved addresses.
                    "0.0.0.0/8",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "192.0.0.0/24",
                    "224.0.0.0/4",
                    "240.0.0.0/4")
            .map(text -> Subnet.parse(text).orElseThrow())
            .toList();

    private PublicAddresses() {}

    public static boolean isPublic(Ipv4Address address) {
        return NOT_PUBLIC.stream().noneMatch(range -> range.contains(address));
    }

    /** Whether any node's data path has a public address, even if that is the only node. */
    public static boolean areUsed(ClusterState state) {
        return dataPaths(state).anyMatch(PublicAddresses::isPublic);
    }

    /** Whether the cluster has several hosts, and traffic between some of them uses a public address. */
    public static boolean areCrossed(ClusterState state) {
        return areUsed(state) && dataPaths(state).distinct().limit(2).count() == 2;
    }

    private static Stream<Ipv4Address> dataPaths(ClusterState state) {
        return state.nodes().values().flatMap(node -> dataPath(node).stream());
    }

    /** A node that has just joined has not described itself, and counts with its advertised address. */
    private static Optional<Ipv4Address> dataPath(Node node) {
        Optional<DataPath> path = node.description().dataPath();
        if (path.isEmpty() && !node.description().platform().os().isEmpty()) {
            return Optional.empty();
        }
        String address = path.map(DataPath::address)
                .filter(own -> !own.isEmpty())
                .orElse(node.status().address());
        int port = address.lastIndexOf(':');
        return Ipv4Address.parse(port < 0 ? address : address.substring(0, port));
    }
}
