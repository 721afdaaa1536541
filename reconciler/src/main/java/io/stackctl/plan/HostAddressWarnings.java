package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Warns about ports that are published on an address that no node with a task has. Nodes report neither loopback nor IPv6 addresses. */
final class HostAddressWarnings {
    private static final Subnet LOOPBACK = Subnet.parse("127.0.0.0/8").orElseThrow();
    private static final Ipv4Address WILDCARD = new Ipv4Address(0);

    private HostAddressWarnings() {}

    /** Names only the addresses that are new to a service, because a floating address may be absent on purpose. */
    static List<String> of(PlanDraft draft) {
        var warnings = new ArrayList<String>();
        for (PlannedService service : draft.planned) {
            var added = addresses(service.spec());
            service.liveSpec().ifPresent(live -> added.removeAll(addresses(live)));
            for (var address : added) {
                if (draft.state().nodes().values().noneMatch(node -> mayHave(node, address))) {
                    warnings.add(
                            "service " + service.spec().name() + ": no node reports the address " + address
                                    + ", so its ports on that address are not served; correct `host_ip`, or add the address to a node");
                }
            }
            for (Ipv4Address address : addresses(service.spec())) {
                unservedAddress(draft.state(), service, address).ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    /** Only a node that runs a task serves such a port, and the scheduler does not consider the address. */
    private static Optional<String> unservedAddress(ClusterState state, PlannedService service, Ipv4Address address) {
        ServiceSpec spec = service.spec();
        boolean unchanged = service.liveSpec()
                .filter(live ->
                        addresses(live).contains(address) && live.placement().equals(spec.placement()))
                .isPresent();
        Optional<Node> owner = state.nodes()
                .values()
                .filter(node -> node.description().networks().addresses().contains(address))
                .findFirst();
        List<Node> allowed = state.nodes()
                .values()
                .filter(Constraints.allowed(spec.placement()))
                .toList();
        boolean served = spec.mode().onEachNode()
                ? allowed.stream().anyMatch(node -> mayHave(node, address))
                : allowed.stream().allMatch(node -> mayHave(node, address));
        if (unchanged || owner.isEmpty() || served) {
            return Optional.empty();
        }
        PortSpec port = spec.ports().stream()
                .filter(each -> each.hostAddress().flatMap(Ipv4Address::parse).equals(Optional.of(address)))
                .findFirst()
                .orElseThrow();
        String node = owner.get().description().hostname();
        return Optional.of("service " + spec.name() + ": port "
                + port.published().orElse(port.target()) + " on " + address + " is served only while a task runs on "
                + node + "; add the constraint `node.hostname==" + node + "`, or remove the address");
    }

    private static SortedSet<Ipv4Address> addresses(ServiceSpec spec) {
        var addresses = new TreeSet<Ipv4Address>();
        spec.ports()
                .forEach(port -> port.hostAddress().flatMap(Ipv4Address::parse).ifPresent(addresses::add));
        addresses.removeIf(address -> address.equals(WILDCARD) || LOOPBACK.contains(address));
        return addresses;
    }

    private static boolean mayHave(Node node, Ipv4Address address) {
        var reported = node.description().networks().addresses();
        boolean incomplete = reported.isEmpty() || reported.size() >= Limits.HOST_ADDRESSES;
        return incomplete || reported.contains(address);
    }
}
