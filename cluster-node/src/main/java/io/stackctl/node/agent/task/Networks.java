package io.stackctl.node.agent.task;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Immutable;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

/** Creates the engine networks for this node's tasks before their first container, and removes them after the last. */
public final class Networks {
    private final ContainerRuntime runtime;
    private final NetworkJoiner joiner;
    private volatile SortedMap<NetworkId, NetworkAssignment> wanted = Immutable.emptyMap();
    /** The networks known to exist. Guarded by {@code this}, so that creation and removal do not overlap. */
    private final SortedMap<NetworkId, NetworkAssignment> created = new TreeMap<>();

    /** The engine reported the removal of a wanted network, so {@link #created} must be compared with its list. */
    private final AtomicBoolean removalReported = new AtomicBoolean();

    public Networks(ContainerRuntime runtime, NetworkJoiner joiner) {
        this.runtime = runtime;
        this.joiner = joiner;
    }

    public void want(SortedMap<NetworkId, NetworkAssignment> networks) {
        wanted = networks;
    }

    /** Returns whether exactly these networks are already wanted. */
    public boolean wants(SortedMap<NetworkId, NetworkAssignment> networks) {
        return wanted.equals(networks);
    }

    /** Returns the networks in the desired node state. */
    public List<NetworkAssignment> all() {
        return List.copyOf(wanted.values());
    }

    /** Returns the network, if it is in the desired node state. */
    Optional<NetworkAssignment> find(NetworkId id) {
        return Optional.ofNullable(wanted.get(id));
    }

    /** Creates a wanted network unless it is known to exist. */
    synchronized void ensure(NetworkAssignment network) throws RuntimeFailure {
        forgetRemoved();
        if (!network.equals(created.get(network.id()))) {
            runtime.ensureNetwork(network);
            try {
                joiner.join(network);
            } catch (IOException failure) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN,
                        "cannot connect network " + network.spec().name() + " to other nodes: " + failure.getMessage());
            }
            created.put(network.id(), network);
        }
    }

    /** Notes that the engine removed the network with this name, and returns whether it is wanted. Does not block. */
    boolean removed(String name) {
        boolean needed = wanted.values().stream()
                .anyMatch(network -> network.id().value().equals(name)
                        || network.spec().name().equals(name));
        if (needed) {
            removalReported.set(true);
        }
        return needed;
    }

    /** The event may stem from the agent's own recreation of a network; only the engine's list shows what is missing. */
    private void forgetRemoved() throws RuntimeFailure {
        if (removalReported.getAndSet(false)) {
            try {
                var present = Set.copyOf(runtime.networks());
                created.keySet().removeIf(id -> !present.contains(id.value()));
            } catch (RuntimeFailure failure) {
                created.clear();
                throw failure;
            }
        }
    }

    /** Creates all wanted networks. A failure does not prevent creating the remaining networks. */
    public void ensureAll() throws RuntimeFailure {
        ensure(wanted.values());
    }

    private void ensure(Collection<NetworkAssignment> networks) throws RuntimeFailure {
        var problem = Optional.<RuntimeFailure>empty();
        for (var network : networks) {
            try {
                ensure(network);
            } catch (RuntimeFailure failure) {
                if (failure.unreachable()) {
                    throw failure;
                }
                problem = problem.or(() -> Optional.of(failure));
            }
        }
        if (problem.isPresent()) {
            throw problem.get();
        }
    }

    /**
     * Forgets which networks exist, because they may have been removed, for example while the engine was unreachable.
     */
    synchronized void invalidate() {
        created.clear();
    }

    /**
     * Removes this node's networks that no task needs. A network still in use stays until the next call. A network that
     * became attachable is recreated with the required settings once its last old container is gone.
     */
    void sweep() throws RuntimeFailure {
        // List outside the lock: a busy engine is slow, and must not delay tasks or DNS and load balancer updates.
        sweep(runtime.networks());
    }

    private synchronized void sweep(List<String> listed) throws RuntimeFailure {
        var joinable = wanted.values().stream()
                .filter(network -> network.range().isPresent())
                .toList();
        joinable.forEach(network -> created.remove(network.id()));
        try {
            ensure(joinable);
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            // The follower reports this failure. Unused networks are still removed.
        }
        var there = new TreeSet<>(listed);
        // Include networks created since the list was read.
        created.keySet().forEach(id -> there.add(id.value()));
        for (var name : there) {
            var id = new NetworkId(name);
            if (wanted.containsKey(id)) {
                continue;
            }
            try {
                created.remove(id);
                runtime.removeNetwork(name);
            } catch (RuntimeFailure failure) {
                if (failure.kind() != RuntimeFailure.Kind.CONFLICT && failure.kind() != RuntimeFailure.Kind.REFUSED) {
                    throw failure;
                }
            }
        }
    }
}
