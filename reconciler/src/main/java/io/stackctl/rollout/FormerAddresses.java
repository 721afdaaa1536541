package io.stackctl.rollout;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.FormerVirtualIps;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.spec.Ipv4Address;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Records and finds the {@link FormerVirtualIps} of a stack's removed services. */
public final class FormerAddresses {
    private FormerAddresses() {}

    /** {@code holder} is the earlier service, if it has not been deleted yet. */
    public record Former(Ipv4Address address, Optional<Service> holder) {}

    /** The change that accompanies the deletion of a service; empty if no rollback can bring it back. */
    public static Optional<Change> record(ClusterState state, Service removed) {
        var byNetwork = new TreeMap<String, Ipv4Address>();
        removed.addresses()
                .forEach((id, address) ->
                        state.networks().get(id).ifPresent(network -> byNetwork.putIfAbsent(network.name(), address)));
        boolean canReturn =
                retainedKeys(state, removed).anyMatch(key -> key.service().equals(removed.id()));
        return canReturn && !byNetwork.isEmpty()
                ? Optional.of(new Change.PutFormerVirtualIps(new FormerVirtualIps(removed.id(), byNetwork)))
                : Optional.empty();
    }

    /** The address on the network that the latest earlier service of the same name had. It may have been taken since. */
    public static Optional<Former> find(ClusterState state, Service service, Network network) {
        return retainedKeys(state, service)
                .map(SpecKey::service)
                .filter(id -> !id.equals(service.id()))
                .flatMap(id -> addressOf(state, id, network).stream())
                .findFirst();
    }

    public static Optional<Former> addressOf(ClusterState state, ServiceId earlier, Network network) {
        Optional<Service> holder = state.services().get(earlier);
        Optional<Ipv4Address> address = holder.isPresent()
                ? Optional.ofNullable(holder.get().addresses().get(network.id()))
                : recordedAddress(state, earlier, network);
        return address.map(found -> new Former(found, holder));
    }

    private static Optional<Ipv4Address> recordedAddress(ClusterState state, ServiceId removed, Network network) {
        return state.formerVirtualIps()
                .get(removed)
                .map(former -> former.byNetwork().get(network.name()));
    }

    /** The specs that the stack's revisions have under the service's name, the newest first. */
    private static Stream<SpecKey> retainedKeys(ClusterState state, Service service) {
        return service.stack().flatMap(state.stacks()::get).filter(stack -> !stack.removing()).stream()
                .flatMap(stack -> stack.revisions().reversed().stream()
                        .flatMap(revision ->
                                Stream.ofNullable(revision.services().get(shortName(stack, service)))));
    }

    private static String shortName(Stack stack, Service service) {
        String prefix = stack.name() + "_";
        return service.name().startsWith(prefix) ? service.name().substring(prefix.length()) : service.name();
    }
}
