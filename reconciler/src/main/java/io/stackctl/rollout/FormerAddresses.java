package io.stackctl.rollout;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers the virtual IPs of a stack's removed services, for the services that a rollback creates in their place.
 *
 * <p>They are stored as the fixed addresses of one more spec of the removed service. The allocator uses the fixed
 * addresses of stored specs last, and the spec is deleted with the last revision that has the service.
 */
public final class FormerAddresses {
    /** No deploy reaches this version. */
    private static final SpecVersion RECORD_VERSION = new SpecVersion(Long.MAX_VALUE);

    private FormerAddresses() {}

    /** {@code holder} is the earlier service, if it has not been deleted yet. */
    public record Former(Ipv4Address address, Optional<Service> holder) {}

    public static SpecKey recordKey(ServiceId removed) {
        return new SpecKey(removed, RECORD_VERSION);
    }

    /** The change that accompanies the deletion of a service; empty if no rollback can bring it back. */
    public static Optional<Change> record(ClusterState state, Service removed) {
        var attachments = new ArrayList<NetworkAttachment>();
        removed.addresses()
                .forEach((id, address) -> state.networks()
                        .get(id)
                        .ifPresent(network -> attachments.add(new NetworkAttachment(
                                network.name(), List.of(), Immutable.emptyMap(), Optional.of(address)))));
        // The newest revision's spec is retained as long as the record, so a copy keeps no secret or image for longer.
        return retainedKeys(state, removed)
                .filter(key -> key.service().equals(removed.id()) && !attachments.isEmpty())
                .findFirst()
                .flatMap(state.specs()::get)
                .map(spec -> new Change.PutSpec(recordKey(removed.id()), spec.withNetworks(attachments)));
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
        return state.specs().get(recordKey(removed)).stream()
                .flatMap(spec -> spec.networks().stream())
                .filter(attachment -> attachment.network().equals(network.name()))
                .flatMap(attachment -> attachment.address().stream())
                .findFirst();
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
