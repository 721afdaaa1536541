package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A service in the cluster state. Its specs are stored in {@link ClusterState#specs()}.
 *
 * @param stack the owner; empty for a standalone service
 * @param version the spec version that tasks should run
 * @param previous the version to roll back to
 * @param ports the spec's ports with every published port filled in; an assigned port is kept while its name, protocol
 *     and target are unchanged
 * @param removing whether its tasks are being removed; the service is deleted with the last task
 * @param addresses its virtual IP on each network; none for {@code dnsrr}, or on a network with no free address
 * @param transit the port numbers that nodes use to forward traffic for its published ports to each other
 * @param stopped whether the user has stopped the service; the spec keeps the replica count
 * @param canary how many slots the update may change before the user promotes it; empty for all slots, and once the
 *     rollout has ended
 * @param preDeploy whether it runs a pre-deploy command; such a service belongs to no revision and is kept for its logs
 *     until the next deploy
 * @param due the next scheduled run; empty without a schedule
 */
public record Service(
        ServiceId id,
        Optional<StackId> stack,
        String name,
        SpecVersion version,
        Optional<SpecVersion> previous,
        Progress progress,
        List<PortSpec> ports,
        Instant createdAt,
        Instant updatedAt,
        boolean removing,
        SortedMap<NetworkId, Ipv4Address> addresses,
        List<TransitPort> transit,
        boolean stopped,
        Optional<Integer> canary,
        boolean preDeploy,
        Optional<Due> due) {
    public Service {
        ports = List.copyOf(ports);
        addresses = Immutable.sorted((Map<NetworkId, Ipv4Address>) addresses);
        transit = List.copyOf(transit);
        canary = progress instanceof Progress.Settled || progress instanceof Progress.RolledBack
                ? Optional.empty()
                : canary;
    }

    /** Creates a service that is not stopped and has no canary. */
    public Service(
            ServiceId id,
            Optional<StackId> stack,
            String name,
            SpecVersion version,
            Optional<SpecVersion> previous,
            Progress progress,
            List<PortSpec> ports,
            Instant createdAt,
            Instant updatedAt,
            boolean removing,
            SortedMap<NetworkId, Ipv4Address> addresses,
            List<TransitPort> transit) {
        this(
                id,
                stack,
                name,
                version,
                previous,
                progress,
                ports,
                createdAt,
                updatedAt,
                removing,
                addresses,
                transit,
                false,
                Optional.empty(),
                false,
                Optional.empty());
    }

    /** Creates a service that has no virtual IPs yet. */
    public Service(
            ServiceId id,
            Optional<StackId> stack,
            String name,
            SpecVersion version,
            Optional<SpecVersion> previous,
            Progress progress,
            List<PortSpec> ports,
            Instant createdAt,
            Instant updatedAt,
            boolean removing) {
        this(
                id,
                stack,
                name,
                version,
                previous,
                progress,
                ports,
                createdAt,
                updatedAt,
                removing,
                Immutable.emptyMap(),
                List.of());
    }

    public SpecKey spec() {
        return new SpecKey(id, version);
    }

    public Service with(Progress other) {
        return copy(copy -> copy.progress = other);
    }

    /** Returns a copy owned by the given stack. */
    public Service ownedBy(StackId owner) {
        return copy(copy -> copy.stack = Optional.of(owner));
    }

    public Service withPorts(List<PortSpec> newPorts) {
        return copy(copy -> copy.ports = newPorts);
    }

    public Service withAddresses(SortedMap<NetworkId, Ipv4Address> newAddresses) {
        return copy(copy -> copy.addresses = newAddresses);
    }

    public Service withTransit(List<TransitPort> transitPorts) {
        return copy(copy -> copy.transit = transitPorts);
    }

    public Service withoutAddress(NetworkId network) {
        var remaining = new TreeMap<>(addresses);
        remaining.remove(network);
        return withAddresses(remaining);
    }

    /**
     * Moves the service to a new spec version, one higher than any used before, with the rollout that applies it. A
     * spec that was never fully rolled out becomes the rollback target only if no other spec is available.
     */
    public Service moved(SpecVersion next, Progress rollout, Instant at) {
        var current = Optional.of(version);
        var rollbackTarget = switch (progress) {
            case Progress.Settled _, Progress.RolledBack _ -> current;
            case Progress.Rolling rolling when rolling.direction() == Progress.Direction.BACK -> current;
            case Progress.Paused paused when paused.direction() == Progress.Direction.BACK -> current;
            case Progress.Rolling _, Progress.Paused _ -> previous.or(() -> current);
        };
        return copy(copy -> {
            copy.version = next;
            copy.previous = rollbackTarget;
            copy.progress = rollout;
            copy.updatedAt = at;
            copy.canary = Optional.empty();
        });
    }

    /** Returns the service to its previous spec, leaving no further version to roll back to. */
    public Service back(SpecVersion rollbackTarget, Progress rollback, Instant at) {
        return copy(copy -> {
            copy.version = rollbackTarget;
            copy.previous = Optional.empty();
            copy.progress = rollback;
            copy.updatedAt = at;
            copy.canary = Optional.empty();
        });
    }

    /** Returns a copy with a different version to roll back to. */
    public Service withPrevious(SpecVersion other) {
        return copy(copy -> copy.previous = Optional.of(other));
    }

    /** Stops the service: it has no tasks until it is started again. */
    public Service stopped(Progress newProgress, Instant at) {
        return copy(copy -> {
            copy.progress = newProgress;
            copy.updatedAt = at;
            copy.stopped = true;
        });
    }

    /** Starts the service again if it was stopped. */
    public Service started(Progress newProgress, Instant at) {
        return copy(copy -> {
            copy.progress = newProgress;
            copy.updatedAt = at;
            copy.stopped = false;
        });
    }

    /** Limits the service's update to the given number of slots. */
    public Service withCanary(Optional<Integer> slots) {
        return copy(copy -> copy.canary = slots);
    }

    /** Marks the service as a pre-deploy command. */
    public Service asPreDeploy() {
        return copy(copy -> copy.preDeploy = true);
    }

    /** Sets the next scheduled run. */
    public Service due(Optional<Due> next) {
        return copy(copy -> copy.due = next);
    }

    public Service onTheWayOut(Instant at) {
        return copy(copy -> {
            copy.progress = Progress.SETTLED;
            copy.updatedAt = at;
            copy.removing = true;
        });
    }

    private Service copy(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return copy.build();
    }

    /** A mutable copy of the components, so that each copy method names only what it changes. */
    private final class Copy {
        ServiceId id = id();
        Optional<StackId> stack = stack();
        String name = name();
        SpecVersion version = version();
        Optional<SpecVersion> previous = previous();
        Progress progress = progress();
        List<PortSpec> ports = ports();
        Instant createdAt = createdAt();
        Instant updatedAt = updatedAt();
        boolean removing = removing();
        SortedMap<NetworkId, Ipv4Address> addresses = addresses();
        List<TransitPort> transit = transit();
        boolean stopped = stopped();
        Optional<Integer> canary = canary();
        boolean preDeploy = preDeploy();
        Optional<Due> due = due();

        Service build() {
            return new Service(
                    id, stack, name, version, previous, progress, ports, createdAt, updatedAt, removing, addresses,
                    transit, stopped, canary, preDeploy, due);
        }
    }
}
