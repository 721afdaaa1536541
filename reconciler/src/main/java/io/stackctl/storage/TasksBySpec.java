package io.stackctl.storage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ServiceSpec;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the users of volumes or ports through their specs, of which a cluster has far fewer than tasks. */
public final class TasksBySpec {
    private TasksBySpec() {}

    /** The services with a matching spec, whether it is their current spec or not. */
    public static SortedSet<ServiceId> services(ClusterState state, Predicate<ServiceSpec> matches) {
        var services = new TreeSet<ServiceId>();
        matchingSpecs(state, matches).forEach(key -> services.add(key.service()));
        return services;
    }

    /** The tasks whose own spec matches, ordered by service and ID. */
    public static Stream<Task> matching(ClusterState state, Predicate<ServiceSpec> matches) {
        var specs = matchingSpecs(state, matches);
        return specs.stream()
                .map(SpecKey::service)
                .distinct()
                .flatMap(service -> state.tasks().of(service).values())
                .filter(task -> specs.contains(task.spec()));
    }

    private static SortedSet<SpecKey> matchingSpecs(ClusterState state, Predicate<ServiceSpec> matches) {
        var keys = new TreeSet<SpecKey>();
        state.specs().forEach((key, spec) -> {
            if (matches.test(spec)) {
                keys.add(key);
            }
        });
        return keys;
    }
}
