package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Caches the requirements of each spec in a state. */
final class Demands {
    private final ClusterState state;
    private final Map<String, List<NetworkSpec>> networks = new LinkedHashMap<>();
    private final List<Network> encrypted;
    private final Map<SpecKey, Demand> cache = new LinkedHashMap<>();

    Demands(ClusterState state) {
        this.state = state;
        for (var network : state.networks()) {
            networks.computeIfAbsent(network.name(), _ -> new ArrayList<>()).add(network.spec());
        }
        encrypted = Demand.encrypted(state);
    }

    Demand of(SpecKey spec) {
        return cache.computeIfAbsent(spec, key -> of(state.spec(key)));
    }

    /** The services whose tasks may hold resources or host ports, or use an encrypted network. */
    SortedSet<ServiceId> servicesThatOccupyNodes() {
        var encryptedNames = new TreeSet<String>();
        encrypted.forEach(network -> encryptedNames.add(network.name()));
        var services = new TreeSet<ServiceId>();
        state.specs().forEach((key, spec) -> {
            if (!spec.resources().reservation().equals(Resources.NONE.reservation())
                    || !HostPort.of(spec.ports()).isEmpty()
                    || spec.networks().stream().anyMatch(attachment -> encryptedNames.contains(attachment.network()))) {
                services.add(key.service());
            }
        });
        return services;
    }

    private Demand of(ServiceSpec spec) {
        var attached = spec.networks().stream()
                .flatMap(attachment -> networks.getOrDefault(attachment.network(), List.of()).stream())
                .toList();
        return Demand.of(spec, attached, encrypted);
    }
}
