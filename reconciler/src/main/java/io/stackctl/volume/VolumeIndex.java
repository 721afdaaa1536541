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

    /** The service of that name, unless it is being removed. */
    Optional<Service> service(String name) {
        if (services == null) {
            services = new TreeMap<>();
            for (Service service : state.services()) {
                if (!service.removing()) {
                    services.put(service.name(), service);
                }
            }
        }
        return Optional.ofNullable(services.get(name));
    }

    /** Whether the service exists, and is not waiting to be pruned. */
    boolean isRetained(String name) {
        Optional<Service> service = service(name);
        return service.isPresent() && !isAwaitingPrune(service.get());
    }

    /** Whether a release is in progress that no longer includes the service. */
    private boolean isAwaitingPrune(Service service) {
        Optional<Release> release = Release.of(state, service);
        return release.isPresent() && release.get().key(service.id()).isEmpty();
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
