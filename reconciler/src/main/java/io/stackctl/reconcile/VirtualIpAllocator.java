package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Service;
import io.stackctl.rollout.FormerAddresses;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Allocates a service's virtual IPs, one on each of its networks. They are independent of the tasks, so clients can
 * cache DNS responses.
 */
final class VirtualIpAllocator {
    private VirtualIpAllocator() {}

    /** Allocates the missing virtual IPs. {@link ReservedAddresses} releases them. */
    static void allocate(TickDraft draft) {
        var services = new ArrayList<Service>();
        var networks = new ArrayList<NetworkId>();
        for (var service : draft.services()) {
            List<Optional<Network>> missing = service.removing() ? List.of() : networksWithoutVip(draft, service);
            if (!missing.isEmpty()) {
                services.add(service);
                missing.forEach(network -> network.filter(found -> found.vxlan().isPresent())
                        .ifPresent(found -> networks.add(found.id())));
            }
        }
        if (services.isEmpty()) {
            return;
        }
        // Loading the addresses of a network visits every task of the cluster, so all networks are loaded together.
        draft.addresses().load(draft.state(), networks);
        for (var service : services) {
            for (var network : networksWithoutVip(draft, service)) {
                if (!network.map(found -> allocate(draft, service, found)).orElse(false)) {
                    draft.keepAwake(service);
                }
            }
        }
    }

    /** The networks on which the service still needs a virtual IP. An empty element is a network that does not exist yet. */
    private static List<Optional<Network>> networksWithoutVip(TickDraft draft, Service service) {
        var spec = draft.spec(service);
        var missing = new ArrayList<Optional<Network>>();
        for (var attachment : spec.networks()) {
            if (spec.endpointMode() == EndpointMode.VIP && !draft.networks().needsNoAddress(attachment)) {
                Optional<Network> network = draft.networks().find(attachment.network());
                if (network.isEmpty()
                        || (network.get().spec().spansNodes()
                                && !service.addresses()
                                        .containsKey(network.get().id()))) {
                    missing.add(network);
                }
            }
        }
        return missing;
    }

    /** Returns false if the network has no VXLAN yet or no free address. */
    private static boolean allocate(TickDraft draft, Service service, Network network) {
        if (network.vxlan().isEmpty()) {
            return false;
        }
        var former = FormerAddresses.find(draft.state(), service, network)
                .filter(found -> isAvailable(draft, network, found));
        if (former.isPresent()) {
            var changes = new ArrayList<Change>();
            former.get()
                    .holder()
                    .ifPresent(old -> changes.add(new Change.PutService(old.withoutAddress(network.id()))));
            assign(draft, service, network, former.get().address(), changes);
            return true;
        }
        var free = ReservedAddresses.reclaimFor(
                draft, network, () -> draft.addresses().next(network));
        free.ifPresent(address -> assign(
                draft,
                service,
                network,
                address,
                List.of(new Change.PutNetwork(network.with(network.gateways(), free)))));
        return free.isPresent();
    }

    /** A service that is being removed hands its address over at once, since its successor has its name already. */
    private static boolean isAvailable(TickDraft draft, Network network, FormerAddresses.Former former) {
        return draft.addresses().suitsVirtualIp(network, former.address())
                && former.holder()
                        .map(Service::removing)
                        .orElseGet(() -> draft.addresses().isFree(network, former.address()));
    }

    private static void assign(
            TickDraft draft, Service service, Network network, Ipv4Address address, List<Change> accompanying) {
        var current = draft.state().services().get(service.id()).orElseThrow();
        var addresses = new TreeMap<>(current.addresses());
        addresses.put(network.id(), address);
        var changes = new ArrayList<Change>(List.of(new Change.PutService(current.withAddresses(addresses))));
        changes.addAll(accompanying);
        if (draft.put(changes)) {
            draft.addresses().markUsed(network, address);
        }
    }
}
