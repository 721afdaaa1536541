package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.release.Release;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Indexes of the services and nodes of one state, for volume placement. Each part is built when it is first needed. */
final class VolumeIndex {
    private final ClusterState state;
    private @Nullable VolumeUsers users;
    private @Nullable TreeMap<String, Service> services;
    private @Nullable TreeSet<String> shared;

    VolumeIndex(ClusterState state) {
        this.state = state;
    }

    VolumeUsers users() {
        if (users == null) {
            users = VolumeUsers.of(state);
        }
        return users;
    }

    Optional<Service> service(String name) {
        if (services == null) {
            services = new TreeMap<>();
            for (var service : state.services()) {
                if (!service.removing()) {
                    services.put(service.name(), service);
                }
            }
        }
        return Optional.ofNullable(services.get(name));
    }

    /** Whether the service exists, and is not waiting to be pruned. */
    boolean isRetained(String name) {
        return service(name)
                .filter(service -> Release.of(state, service)
                        .filter(release -> release.key(service.id()).isEmpty())
                        .isEmpty())
                .isPresent();
    }

    /**
     * Whether any engine reports a volume of this name as shared storage rather than local disk, regardless of what the
     * specs declare.
     */
    boolean isShared(String volume) {
        if (shared == null) {
            shared = new TreeSet<>();
            for (var node : state.nodes()) {
                shared.addAll(node.description()
                        .engine()
                        .map(engine -> engine.sharedVolumes())
                        .orElse(List.of()));
            }
        }
        return shared.contains(volume);
    }
}
