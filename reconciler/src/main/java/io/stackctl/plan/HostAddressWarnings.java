package io.stackctl.plan;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Warns about ports that are published on an address that no node has. Nodes report neither loopback nor IPv6 addresses. */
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
        }
        return warnings;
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
