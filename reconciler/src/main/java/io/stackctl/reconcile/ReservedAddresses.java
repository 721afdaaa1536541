package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.spec.Ipv4Address;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Ends the reservation of virtual IPs. A service keeps an address that it no longer uses, because clients may have
 * cached it and a rollback must then restore it.
 */
final class ReservedAddresses {
    private ReservedAddresses() {}

    /** Releases the addresses on networks that none of a service's stored specs has, since no rollback returns there. */
    static void releaseExpired(TickDraft draft) {
        var expired = new TreeMap<ServiceId, TreeSet<Network>>();
        for (var service : draft.services()) {
            for (var id : service.addresses().keySet()) {
                draft.state()
                        .networks()
                        .get(id)
                        .filter(network -> !service.removing() && !VirtualIps.isAttached(draft.spec(service), network))
                        .ifPresent(network -> expired.computeIfAbsent(
                                        service.id(), _ -> new TreeSet<>(Comparator.comparing(Network::id)))
                                .add(network));
            }
        }
        if (expired.isEmpty()) {
            return;
        }
        draft.state().specs().forEach((key, spec) -> {
            var networks = expired.get(key.service());
            if (networks != null) {
                networks.removeIf(network -> VirtualIps.isAttached(spec, network));
            }
        });
        expired.forEach((id, networks) -> networks.forEach(network -> draft.put(new Change.PutService(
                draft.state().services().get(id).orElseThrow().withoutAddress(network.id())))));
    }

    /** Runs an allocation on a loaded network, and gives up one reserved address after another until it succeeds. */
    static <T> Optional<T> reclaimFor(TickDraft draft, Network network, Supplier<Optional<T>> allocation) {
        return reclaimFor(draft, network, _ -> true, allocation);
    }

    /** {@code helps} selects the addresses that the allocation could use. */
    static <T> Optional<T> reclaimFor(
            TickDraft draft, Network network, Predicate<Ipv4Address> helps, Supplier<Optional<T>> allocation) {
        Optional<T> result = allocation.get();
        while (result.isEmpty() && reclaimOne(draft, network, helps)) {
            result = allocation.get();
        }
        return result;
    }

    /** The address of a service that switched to {@code dnsrr} still carries traffic, so it is taken last. */
    private static boolean reclaimOne(TickDraft draft, Network network, Predicate<Ipv4Address> helps) {
        Optional<Service> holder = draft.addresses().reservers(network).stream()
                .filter(draft::reconciles)
                .flatMap(id -> draft.state().services().get(id).stream())
                .filter(service -> VirtualIps.isReserved(draft.state(), service, network.id())
                        && helps.test(addressOf(service, network)))
                .min(Comparator.comparing((Service service) -> VirtualIps.isAttached(draft.spec(service), network))
                        .thenComparing(Service::updatedAt));
        if (holder.isEmpty() || !draft.put(new Change.PutService(holder.get().withoutAddress(network.id())))) {
            return false;
        }
        draft.addresses().markFree(network, addressOf(holder.get(), network));
        return true;
    }

    private static Ipv4Address addressOf(Service service, Network network) {
        return Objects.requireNonNull(service.addresses().get(network.id()));
    }
}
