package io.stackctl.outage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A service with the addresses that it has in one state. {@code ports} includes the numbers that the cluster assigned. */
record ServiceVersion(
        ServiceId id, ServiceSpec spec, List<PortSpec> ports, Map<Integer, List<PortSpec>> portsByNumber) {
    static ServiceVersion of(ClusterState state, Service service) {
        var byNumber = new TreeMap<Integer, List<PortSpec>>();
        for (PortSpec port : service.ports()) {
            port.published()
                    .ifPresent(number -> byNumber.computeIfAbsent(number, _ -> new ArrayList<>())
                            .add(port));
        }
        return new ServiceVersion(service.id(), state.spec(service), service.ports(), byNumber);
    }

    String shortName() {
        String prefix = Namespace.of(spec).map(stack -> stack + "_").orElse("");
        return spec.name().startsWith(prefix) ? spec.name().substring(prefix.length()) : spec.name();
    }

    List<Address.Port> publishedPorts() {
        return ports.stream()
                .filter(port -> port.published().isPresent())
                .map(Address.Port::new)
                .toList();
    }

    List<Address> addresses() {
        var addresses = new ArrayList<Address>(publishedPorts());
        for (NetworkAttachment attachment : spec.networks()) {
            attachment.names(spec.name()).forEach(name -> addresses.add(new Address.Name(attachment.network(), name)));
        }
        return addresses;
    }

    boolean has(Address address) {
        return switch (address) {
            case Address.Port port -> counterpart(port).isPresent();
            case Address.Name(String network, String name) ->
                spec.networks().stream()
                        .anyMatch(attachment -> attachment.network().equals(network)
                                && attachment.names(spec.name()).contains(name));
        };
    }

    /** The port of this version that accepts all clients of another version's port. */
    Optional<PortSpec> counterpart(Address.Port address) {
        PortSpec other = address.port();
        for (PortSpec port : other.published().map(portsByNumber::get).orElse(List.of())) {
            if (port.overlaps(other)
                    && (port.hostAddress().isEmpty() || port.hostAddress().equals(other.hostAddress()))) {
                return Optional.of(port);
            }
        }
        return Optional.empty();
    }

    boolean hasHostPort() {
        return ports.stream().anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST);
    }
}
