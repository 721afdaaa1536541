package io.stackctl.simulation.engine;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An address to which a {@link Client} sends its requests. */
public sealed interface Route {
    /** Whether a service with this spec is meant to have the address. */
    boolean isDeclaredBy(ServiceSpec spec);

    /** {@code number} is the declared port number, or the one that the cluster assigned. */
    record PublishedPort(PortSpec declared, int number) implements Route {
        @Override
        public boolean isDeclaredBy(ServiceSpec spec) {
            return spec.ports().stream()
                    .anyMatch(port -> port.protocol() == declared.protocol()
                            && port.published().equals(declared.published())
                            && (port.published().isPresent()
                                    ? isBoundBy(port.hostAddress())
                                    : keepsAssignedNumber(port)));
        }

        boolean isBoundBy(Optional<String> hostAddress) {
            return hostAddress.isEmpty() || hostAddress.equals(declared.hostAddress());
        }

        private boolean keepsAssignedNumber(PortSpec port) {
            return port.target() == declared.target() && port.hostAddress().equals(declared.hostAddress());
        }

        @Override
        public String toString() {
            return "port " + number + "/" + declared.protocol().text();
        }
    }

    /** A service's name or alias on a network, with the port that other containers connect to. */
    record ServiceName(String network, String name, int port) implements Route {
        @Override
        public boolean isDeclaredBy(ServiceSpec spec) {
            return spec.networks().stream()
                    .anyMatch(attachment -> attachment.network().equals(network)
                            && attachment.names(spec.name()).contains(name));
        }

        @Override
        public String toString() {
            return name + ":" + port + " on network " + network;
        }
    }

    static List<Route> of(ClusterState state, Service service, ServiceSpec spec) {
        var routes = new ArrayList<Route>();
        for (PortSpec port : spec.ports()) {
            port.published()
                    .or(() -> assignedNumber(state.spec(service), service, port))
                    .ifPresent(number -> routes.add(new PublishedPort(port, number)));
        }
        for (NetworkAttachment attachment : spec.networks()) {
            for (int port : Images.ports(Images.behavior(spec))) {
                attachment
                        .names(spec.name())
                        .forEach(name -> routes.add(new ServiceName(attachment.network(), name, port)));
            }
        }
        return routes;
    }

    private static Optional<Integer> assignedNumber(ServiceSpec spec, Service service, PortSpec port) {
        return service.ports().stream()
                .filter(assigned -> !spec.ports().contains(assigned)
                        && assigned.withPublished(Optional.empty()).equals(port))
                .findFirst()
                .flatMap(PortSpec::published);
    }
}
