package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An index of the services by name. The checks of a deploy look up each of its services in the same immutable state, so
 * the most recent index is reused.
 */
final class ServiceNames {
    private static volatile @Nullable ServiceNames latest;

    private final Table<ServiceId, Service> services;
    private final Map<String, Service> byName = new HashMap<>();

    private ServiceNames(Table<ServiceId, Service> services) {
        this.services = services;
        services.values()
                .filter(service -> !service.removing())
                .forEach(service -> byName.putIfAbsent(service.name(), service));
    }

    @SuppressWarnings("ReferenceEquality") // Comparing the tables' rows would cost as much as a search.
    static ServiceNames of(ClusterState state) {
        var index = latest;
        if (index == null || index.services != state.services()) {
            index = new ServiceNames(state.services());
            latest = index;
        }
        return index;
    }

    Optional<Service> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
