package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Remembers the services that had no problem, not even an unresolved one, so that their tasks are examined again only
 * after the service, its tasks or a node has changed. Not thread-safe.
 */
public final class HealthyServices {
    private final NavigableSet<ServiceId> unchecked = new TreeSet<>();
    private ClusterState previous = ClusterState.EMPTY;

    /** Starts with no service known to be healthy. */
    public HealthyServices() {}

    /** Calls {@code isHealthy} for each service that is not known to be healthy. */
    @SuppressWarnings("ReferenceEquality") // An unchanged table is the same object.
    void checkOthers(ClusterState state, Predicate<Service> isHealthy) {
        if (previous.nodes() != state.nodes()) {
            state.services().keys().forEach(unchecked::add);
        } else {
            previous.services().forEachChange(state.services(), (id, _) -> unchecked.add(id), unchecked::remove);
            previous.tasks()
                    .byService()
                    .forEachChange(state.tasks().byService(), (id, _) -> unchecked.add(id), unchecked::add);
        }
        previous = state;
        unchecked.removeIf(id -> state.services().get(id).map(isHealthy::test).orElse(true));
    }
}
