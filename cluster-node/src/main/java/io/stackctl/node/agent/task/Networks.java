package io.stackctl.node.agent.task;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.dataplane.tunnel.NetworkJoiner;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Immutable;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Creates the engine networks for this node's tasks before the first container needs them, and removes them when no
 * task uses them.
 */
public final class Networks {
    private final ContainerRuntime runtime;
    private final NetworkJoiner joiner;
    private volatile SortedMap<NetworkId, NetworkAssignment> desired = Immutable.emptyMap();
    /** Keeps creation and removal from overlapping. */
    private final ReentrantLock engineLock = new ReentrantLock();

    /** The networks known to exist. Changed only while {@link #engineLock} is held. */
    private final SortedMap<NetworkId, NetworkAssignment> created = new ConcurrentSkipListMap<>();

    /**
     * The number of removal events for desired networks since {@link #created} was last compared with the engine's
     * network list.
     */
    private final AtomicInteger reportedRemovals = new AtomicInteger();

    /** Counts creations and removals, to tell a busy engine from one that hangs. */
    private final AtomicInteger completedOperations = new AtomicInteger();

    /**
     * The result of {@link #ensureAll}.
     *
     * @param postponed whether networks were left for the next call
     */
    public record SetupResult(Set<NetworkId> existing, boolean postponed, Optional<RuntimeFailure> failure) {}

    public Networks(ContainerRuntime runtime, NetworkJoiner joiner) {
        this.runtime = runtime;
        this.joiner = joiner;
    }

    public void setDesired(SortedMap<NetworkId, NetworkAssignment> networks) {
        desired = networks;
    }

    /** Returns whether these are exactly the current desired networks. */
    public boolean matchesDesired(SortedMap<NetworkId, NetworkAssignment> networks) {
        return desired.equals(networks);
    }

    /** Returns the networks in the desired node state. */
    public List<NetworkAssignment> all() {
        return List.copyOf(desired.values());
    }

    /** Returns the network, if it is in the desired node state. */
    Optional<NetworkAssignment> find(NetworkId id) {
        return Optional.ofNullable(desired.get(id));
    }

    /** Creates a desired network unless it is known to exist. */
    void ensure(NetworkAssignment network) throws RuntimeFailure, InterruptedException {
        var _ = ensure(network, () -> false);
    }

    /**
     * Returns false if the network does not exist and {@code postpone} became true before this caller acquired the
     * lock.
     */
    private boolean ensure(NetworkAssignment network, BooleanSupplier postpone)
            throws RuntimeFailure, InterruptedException {
        while (reportedRemovals.get() > 0 || !network.equals(created.get(network.id()))) {
            if (postpone.getAsBoolean()) {
                return false;
            }
            if (engineLock.tryLock(AgentLimits.NETWORK_POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    create(network);
                    return true;
                } finally {
                    engineLock.unlock();
                }
            }
        }
        return true;
    }

    private void create(NetworkAssignment network) throws RuntimeFailure {
        forgetRemoved();
        if (!network.equals(created.get(network.id()))) {
            // After `rm` and a new deploy, the sweep may not have reached the old network yet.
            for (var old : List.copyOf(created.values())) {
                if (sharesNameOrAddresses(old, network)) {
                    removeIfUnused(old.id());
                }
            }
            runtime.ensureNetwork(network);
            try {
                joiner.join(network);
            } catch (IOException failure) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.BROKEN,
                        "cannot connect network " + network.spec().name() + " to other nodes: " + failure.getMessage());
            }
            created.put(network.id(), network);
            completedOperations.incrementAndGet();
        }
    }

    private static boolean sharesNameOrAddresses(NetworkAssignment first, NetworkAssignment second) {
        return first.spec().name().equals(second.spec().name())
                || first.subnet().overlaps(second.subnet())
                || first.ipv6()
                        .flatMap(subnet -> second.ipv6().filter(subnet::overlaps))
                        .isPresent();
    }

    /**
     * Notes that the engine removed the network with this name, and returns whether it is a desired network. Does not
     * block.
     */
    boolean recordRemoval(String name) {
        boolean needed = desired.values().stream()
                .anyMatch(network -> network.id().value().equals(name)
                        || network.spec().name().equals(name));
        if (needed) {
            reportedRemovals.incrementAndGet();
        }
        return needed;
    }

    /**
     * After a removal event, drops the missing networks from {@link #created}. This reads the engine's network list,
     * because the event may come from the agent's own recreation of a network.
     */
    private void forgetRemoved() throws RuntimeFailure {
        int reported = reportedRemovals.get();
        if (reported > 0) {
            try {
                var present = Set.copyOf(runtime.networks());
                created.keySet().removeIf(id -> !present.contains(id.value()));
            } catch (RuntimeFailure failure) {
                created.clear();
                throw failure;
            } finally {
                reportedRemovals.addAndGet(-reported);
            }
        }
    }

    /**
     * Creates the desired networks. Once {@code overdue} is true, the remaining networks are postponed, but only if the
     * engine has made progress. If the engine hangs, this call blocks, so that the node is reported as out of sync.
     */
    public SetupResult ensureAll(BooleanSupplier overdue) throws InterruptedException {
        int before = completedOperations.get();
        return ensureEach(desired.values(), () -> completedOperations.get() != before && overdue.getAsBoolean());
    }

    /** A failure does not prevent creating the remaining networks, unless the engine is unreachable. */
    private SetupResult ensureEach(Collection<NetworkAssignment> networks, BooleanSupplier postpone)
            throws InterruptedException {
        var existing = new TreeSet<NetworkId>();
        boolean postponed = false;
        var problem = Optional.<RuntimeFailure>empty();
        for (var network : networks) {
            try {
                if (ensure(network, postpone)) {
                    existing.add(network.id());
                } else {
                    postponed = true;
                }
            } catch (RuntimeFailure failure) {
                if (failure.unreachable()) {
                    return new SetupResult(existing, false, Optional.of(failure));
                }
                problem = problem.or(() -> Optional.of(failure));
            }
        }
        return new SetupResult(existing, postponed, problem);
    }

    /**
     * Forgets which networks exist, because they may have been removed, for example while the engine was unreachable.
     */
    void invalidate() {
        engineLock.lock();
        try {
            created.clear();
        } finally {
            engineLock.unlock();
        }
    }

    /**
     * Removes this node's networks that no task needs. A network still in use stays until the next call. A network that
     * became attachable is recreated with the required settings once its last old container is gone.
     */
    void sweep() throws RuntimeFailure, InterruptedException {
        // List outside the lock: a busy engine is slow, and must not delay tasks or DNS and load balancer updates.
        var listed = runtime.networks();
        engineLock.lockInterruptibly();
        try {
            sweep(listed);
        } finally {
            engineLock.unlock();
        }
    }

    private void sweep(List<String> listed) throws RuntimeFailure, InterruptedException {
        var attachable = desired.values().stream()
                .filter(network -> network.range().isPresent())
                .toList();
        attachable.forEach(network -> created.remove(network.id()));
        // Only an unreachable engine ends the sweep: DesiredStateApplier reports other failures. Unused networks are
        // still removed.
        var outage = ensureEach(attachable, () -> false).failure().filter(RuntimeFailure::unreachable);
        if (outage.isPresent()) {
            throw outage.get();
        }
        var existing = new TreeSet<>(listed);
        // Include networks created since the list was read.
        created.keySet().forEach(id -> existing.add(id.value()));
        for (var name : existing) {
            removeIfUnused(new NetworkId(name));
        }
    }

    private void removeIfUnused(NetworkId id) throws RuntimeFailure {
        if (desired.containsKey(id)) {
            return;
        }
        try {
            created.remove(id);
            // Check again: the network may have just become desired, and another thread may have seen it as created.
            if (!desired.containsKey(id)) {
                runtime.removeNetwork(id.value());
                completedOperations.incrementAndGet();
            }
        } catch (RuntimeFailure failure) {
            if (failure.kind() != RuntimeFailure.Kind.CONFLICT && failure.kind() != RuntimeFailure.Kind.REFUSED) {
                throw failure;
            }
        }
    }
}
