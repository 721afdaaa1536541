package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.rollout.FormerAddresses;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.stream.Stream;

/** Warns about changes that concern only the clients that have cached a virtual IP, and so are not downtime. */
final class VirtualIpWarnings {
    private VirtualIpWarnings() {}

    static List<String> givenUp(PlanDraft draft) {
        return draft.planned.stream()
                .filter(VirtualIpWarnings::switchesToDnsrr)
                .map(service -> "service " + service.spec().name()
                        + " gives up its virtual IP for dnsrr, and the address works only until its network needs it;"
                        + " after the update, restart the clients that resolve the name only once, such as nginx")
                .toList();
    }

    private static boolean switchesToDnsrr(PlannedService service) {
        return service.spec().endpointMode() == EndpointMode.DNSRR
                && service.liveSpec()
                        .filter(live -> live.endpointMode() == EndpointMode.VIP)
                        .isPresent()
                && service.before().filter(live -> !live.addresses().isEmpty()).isPresent();
    }

    /** For a rollback: the services whose reserved address was needed for something else. */
    static List<String> notRestored(PlanDraft draft) {
        return draft.planned.stream()
                .filter(service -> service.changesVersion() && service.spec().endpointMode() == EndpointMode.VIP)
                .filter(service -> !service.spec().mode().job())
                .flatMap(
                        service -> networksWithNewAddress(draft, service)
                                .map(
                                        network -> "service " + service.spec().name()
                                                + " gets a new virtual IP on network "
                                                + network.name()
                                                + "; after the rollback, restart the clients that resolve its name only once, such as nginx"))
                .toList();
    }

    private static Stream<Network> networksWithNewAddress(PlanDraft draft, PlannedService service) {
        return Owners.networks(draft.state())
                .filter(network -> network.vxlan().isPresent() && VirtualIps.isAttached(service.spec(), network))
                .filter(network -> service.before()
                        .map(Service::addresses)
                        .filter(addresses -> addresses.containsKey(network.id()))
                        .isEmpty())
                .filter(network -> FormerAddresses.find(draft.state(), service.after(), network)
                        .filter(former ->
                                former.holder().isPresent() || isFree(draft.state(), network, former.address()))
                        .isEmpty());
    }

    private static boolean isFree(ClusterState state, Network network, Ipv4Address address) {
        var ofTask = new TaskAddress(network.id(), address);
        return network.subnet().filter(subnet -> subnet.contains(address)).isPresent()
                && !network.gateways().containsValue(address)
                && state.services()
                        .values()
                        .noneMatch(service -> address.equals(service.addresses().get(network.id())))
                && state.tasks()
                        .values()
                        .noneMatch(task -> task.alive() && task.addresses().contains(ofTask));
    }
}
