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

/** The engine's networks for the tasks of this node: there before the first container, gone after the last. */
public final class Networks {
    private final ContainerRuntime runtime;
    private final NetworkJoiner joiner;
    private volatile SortedMap<NetworkId, NetworkAssignment> wanted = Immutable.emptyMap();
    /** Those that were seen to be there. Guarded by this: making and removing must not cross. */
    private final SortedMap<NetworkId, NetworkAssignment> made = new TreeMap<>();

    /** The engine reported the removal of a wanted network, so {@link #made} must be compared with its list. */
    private final AtomicBoolean removalReported = new AtomicBoolean();

    public Networks(ContainerRuntime runtime, NetworkJoiner joiner) {
        this.runtime = runtime;
        this.joiner = joiner;
    }

    public void want(SortedMap<NetworkId, NetworkAssignment> networks) {
        wanted = networks;
    }

    /** Whether these, and no others, are wanted already. */
    public boolean wants(SortedMap<NetworkId, NetworkAssignment> networks) {
        return wanted.equals(networks);
    }

    /** The network, when managers have told of it. */
    Optional<NetworkAssignment> find(NetworkId id) {
        return Optional.ofNullable(wanted.get(id));
    }

    /** Makes a network that is wanted, unless it is known to be there. */
    synchronized void ensure(NetworkAssignment network) throws RuntimeFailure {
        forgetRemoved();
        if (!network.equals(made.get(network.id()))) {
            runtime.ensureNetwork(network);
            try {
                joiner.join(network);
            } catch (IOException failure) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN,
                        "network " + network.spec().name() + " cannot be joined to other nodes: "
                                + failure.getMessage());
            }
            made.put(network.id(), network);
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
                made.keySet().removeIf(id -> !present.contains(id.value()));
            } catch (RuntimeFailure failure) {
                made.clear();
                throw failure;
            }
        }
    }

    /** Makes all that are wanted. One that cannot be had keeps no other from being made. */
    public void ensureAll() throws RuntimeFailure {
        ensure(wanted.values());
    }

    private void ensure(Collection<NetworkAssignment> networks) throws RuntimeFailure {
        var trouble = Optional.<RuntimeFailure>empty();
        for (var network : networks) {
            try {
                ensure(network);
            } catch (RuntimeFailure failure) {
                if (failure.unreachable()) {
                    throw failure;
                }
                trouble = trouble.or(() -> Optional.of(failure));
            }
        }
        if (trouble.isPresent()) {
            throw trouble.get();
        }
    }

    /** The engine was away: somebody may have removed what was there. */
    synchronized void doubt() {
        made.clear();
    }

    /**
     * Removes those of ours that no task here is on; one that a container still uses stays until the next call. One that others may join is
     * made as they need it when its last container from before that is gone.
     */
    void sweep() throws RuntimeFailure {
        // A busy engine takes long for the list, and neither tasks nor names and ports are to wait for it.
        sweep(runtime.networks());
    }

    private synchronized void sweep(List<String> listed) throws RuntimeFailure {
        var joinable = wanted.values().stream()
                .filter(network -> network.range().isPresent())
                .toList();
        joinable.forEach(network -> made.remove(network.id()));
        try {
            ensure(joinable);
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            // Whoever follows the managers tells of it; what is nobody's goes all the same.
        }
        var there = new TreeSet<>(listed);
        // With those that were made since the list.
        made.keySet().forEach(id -> there.add(id.value()));
        for (var name : there) {
            var id = new NetworkId(name);
            if (wanted.containsKey(id)) {
                continue;
            }
            try {
                made.remove(id);
                runtime.removeNetwork(name);
            } catch (RuntimeFailure failure) {
                if (failure.kind() != RuntimeFailure.Kind.CONFLICT && failure.kind() != RuntimeFailure.Kind.REFUSED) {
                    throw failure;
                }
            }
        }
    }
}
