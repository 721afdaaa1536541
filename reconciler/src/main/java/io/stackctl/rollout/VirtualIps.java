package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.ServiceSpec;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells the virtual IPs that a service uses from those that are only reserved for its rollback. A reserved address is
 * given up as soon as something else needs it.
 */
public final class VirtualIps {
    private VirtualIps() {}

    /** The service's virtual IPs without the reserved ones. */
    public static SortedMap<NetworkId, Ipv4Address> inUse(ClusterState state, Service service) {
        var addresses = new TreeMap<>(service.addresses());
        addresses.keySet().removeIf(network -> isReserved(state, service, network));
        return addresses;
    }

    /** Whether the service has a virtual IP on the network that neither its spec nor an unfinished update needs. */
    public static boolean isReserved(ClusterState state, Service service, NetworkId network) {
        return service.addresses().containsKey(network)
                && state.networks()
                        .get(network)
                        .filter(found -> !isNeeded(state, service, found))
                        .isPresent();
    }

    public static boolean isAttached(ServiceSpec spec, Network network) {
        return spec.networks().stream()
                .anyMatch(attachment -> attachment.network().equals(network.name()));
    }

    private static boolean isNeeded(ClusterState state, Service service, Network network) {
        ServiceSpec spec = state.spec(service);
        if (asksForAddress(spec, network)) {
            return true;
        }
        boolean mayReturn = !(service.progress() instanceof Progress.Settled)
                && service.previous()
                        .filter(version -> asksForAddress(state, new SpecKey(service.id(), version), network))
                        .isPresent();
        return mayReturn
                || state.tasks()
                        .of(service.id())
                        .values()
                        .anyMatch(task -> task.alive()
                                && asksForAddress(state, task.spec(), network)
                                && SlotUpdates.isOutdated(state, spec, task));
    }

    /** A quarantined service may have lost a spec, which must not stop the allocation for other services. */
    private static boolean asksForAddress(ClusterState state, SpecKey key, Network network) {
        return state.specs()
                .get(key)
                .filter(spec -> asksForAddress(spec, network))
                .isPresent();
    }

    private static boolean asksForAddress(ServiceSpec spec, Network network) {
        return spec.endpointMode() == EndpointMode.VIP && isAttached(spec, network);
    }
}
