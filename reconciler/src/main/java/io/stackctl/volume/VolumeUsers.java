package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.release.Release;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The services that mount each node-local volume, including those of revisions that wait for a pre-deploy command. */
public final class VolumeUsers {
    /** A service, and how it mounts the volume. */
    public record User(ServiceSpec spec, VolumeMount mount) {
        /** Whether it is a pre-deploy command or {@code stackctl run}. */
        public boolean derived() {
            return RunOnce.source(spec).isPresent();
        }
    }

    private final TreeMap<String, List<User>> users = new TreeMap<>();

    private VolumeUsers() {}

    public static VolumeUsers of(ClusterState state) {
        var index = new VolumeUsers();
        for (Service service : state.services()) {
            if (!service.removing() && !ReservedSpecs.isFinishedJob(service)) {
                // A quarantined service may have lost its spec.
                state.specs().get(service.spec()).ifPresent(index::add);
            }
        }
        for (var stack : state.stacks()) {
            Release.of(state, stack)
                    .filter(release -> release.revision().awaitsPreDeploy())
                    .ifPresent(release -> release.revision().services().values().stream()
                            .filter(key -> release.changes(key.service()))
                            .forEach(key -> state.specs().get(key).ifPresent(index::add)));
        }
        return index;
    }

    private void add(ServiceSpec spec) {
        if (VolumeMount.any(spec)) {
            VolumeMount.of(spec)
                    .forEach(mount -> users.computeIfAbsent(mount.name(), _ -> new ArrayList<>())
                            .add(new User(spec, mount)));
        }
    }

    public List<User> of(String volume) {
        return List.copyOf(users.getOrDefault(volume, List.of()));
    }

    /** The names of the volume's services, sorted. */
    public List<String> names(String volume) {
        return of(volume).stream()
                .map(user -> user.spec().name())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether a global service mounts the volume, which then has a copy on each of its nodes. */
    public boolean isGlobal(String volume) {
        return of(volume).stream().anyMatch(user -> user.spec().mode().onEachNode());
    }

    /**
     * The services that must run where the volume is, excluding pre-deploy and {@code stackctl run} tasks, which only
     * follow their service.
     */
    Stream<User> pinnedUsers(String volume) {
        return of(volume).stream().filter(user -> user.mount().pinsToNode() && !user.derived());
    }

    /** The specs of the volumes' {@link #pinnedUsers}, each once. */
    Stream<ServiceSpec> pinnedSpecs(Collection<String> volumes) {
        return volumes.stream().flatMap(this::pinnedUsers).map(User::spec).filter(firstVisits());
    }

    /** Accepts each spec once. It compares only specs of the same name, because hashing one visits all its mounts. */
    private static Predicate<ServiceSpec> firstVisits() {
        var visited = new TreeMap<String, List<ServiceSpec>>();
        return spec -> {
            List<ServiceSpec> sameName = visited.computeIfAbsent(spec.name(), _ -> new ArrayList<>());
            return !sameName.contains(spec) && sameName.add(spec);
        };
    }

    /** The given volumes, and all volumes that a service mounts together with one of them, transitively. */
    SortedSet<String> connected(Collection<String> volumes) {
        var found = new TreeSet<>(volumes);
        var queue = new ArrayDeque<>(found);
        var isUnvisited = firstVisits();
        while (!queue.isEmpty()) {
            pinnedUsers(queue.remove())
                    .map(User::spec)
                    .filter(isUnvisited)
                    .flatMap(spec -> VolumeMount.of(spec, new Slot.Replica(1)).stream())
                    .filter(mount -> mount.pinsToNode() && found.add(mount.name()))
                    .forEach(mount -> queue.add(mount.name()));
        }
        return found;
    }
}
