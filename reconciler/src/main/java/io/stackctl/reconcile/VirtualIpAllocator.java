package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Allocates a service's virtual IPs, one on each of its networks. They are independent of the tasks, so clients can
 * cache DNS responses.
 */
final class VirtualIpAllocator {
    private VirtualIpAllocator() {}

    /** Releases the virtual IPs on networks that the service has left, and allocates the missing ones. */
    static void give(Draft draft, Service service) {
        if (!draft.state().settings().joinsNodes()) {
            return;
        }
        if (!service.addresses().isEmpty()) {
            takeBack(draft, service);
        }
        var spec = draft.spec(service);
        if (spec.endpointMode() != EndpointMode.VIP) {
            return;
        }
        for (var attachment : spec.networks()) {
            var network = draft.networks().find(attachment.network());
            if (draft.networks().needsNone(attachment)
                    || !network.map(VxlanIds::reachesNodes).orElse(true)
                    || network.filter(it -> service.addresses().containsKey(it.id()))
                            .isPresent()) {
                continue;
            }
            if (!network.map(it -> give(draft, service, it)).orElse(false)) {
                draft.keepAwake(service);
            }
        }
    }

    /** Returns false if the network has no VXLAN yet or no free address. */
    private static boolean give(Draft draft, Service service, Network network) {
        if (network.vxlan().isEmpty()) {
            return false;
        }
        draft.addresses().learn(draft.state(), List.of(network.id()));
        var free = draft.addresses().next(network);
        if (free.isEmpty()) {
            return false;
        }
        var now = draft.state().services().get(service.id()).orElseThrow();
        var all = new TreeMap<>(now.addresses());
        all.put(network.id(), free.get());
        if (draft.put(
                new Change.PutService(now.withAddresses(all)),
                new Change.PutNetwork(network.with(network.gateways(), free)))) {
            draft.addresses().hold(network, free.get());
        }
        return true;
    }

    /**
     * Releases a virtual IP once the last outdated task on its network has ended and no rollback can return the service
     * to that network.
     */
    private static void takeBack(Draft draft, Service service) {
        var specs = new TreeSet<SpecKey>();
        specs.add(service.spec());
        if (!(service.progress() instanceof Progress.Settled)) {
            service.previous().ifPresent(version -> specs.add(new SpecKey(service.id(), version)));
        }
        for (var task : draft.state().tasks().of(service.id())) {
            if (task.alive() && OutdatedTasks.is(draft, service, task)) {
                specs.add(task.spec());
            }
        }
        for (var id : service.addresses().keySet()) {
            var name = draft.state().networks().get(id).map(Network::name);
            if (specs.stream().noneMatch(key -> addressed(draft.state().spec(key), name))) {
                var now = draft.state().services().get(service.id()).orElseThrow();
                draft.put(new Change.PutService(now.withoutAddress(id)));
            }
        }
    }

    private static boolean addressed(ServiceSpec spec, Optional<String> network) {
        return spec.endpointMode() == EndpointMode.VIP
                && spec.networks().stream().anyMatch(attachment -> network.equals(Optional.of(attachment.network())));
    }
}
