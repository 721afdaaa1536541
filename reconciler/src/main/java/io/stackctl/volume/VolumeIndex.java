package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.release.Release;
import io.stackctl.storage.SharedStorage;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Indexes of the services and nodes of one state, for volume placement. Each part is built when it is first needed. */
final class VolumeIndex {
    private final ClusterState state;
    private @Nullable VolumeUsers users;
    private @Nullable TreeMap<String, Service> services;
    private @Nullable SharedStorage sharedStorage;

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
        return release.isPresent()
                && release.get().key(service.id()).isEmpty()
                && !isOnlyPlanned(service, release.get());
    }

    /** A plan is checked and previewed before its revision exists, so no revision includes the services that it adds. */
    private boolean isOnlyPlanned(Service service, Release release) {
        return state.tasks().of(service.id()).isEmpty()
                && release.stack().revisions().stream()
                        .allMatch(
                                revision -> Release.key(revision, service.id()).isEmpty());
    }

    SharedStorage sharedStorage() {
        if (sharedStorage == null) {
            sharedStorage = new SharedStorage(state);
        }
        return sharedStorage;
    }
}
