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

/**
 * A service as the cluster knows it. Its specs lie in {@link ClusterState#specs()}.
 *
 * @param stack the owner; empty for a service made on its own
 * @param version of the spec that tasks should have
 * @param previous the version to go back to
 * @param ports the spec's ports with every published number filled in; a chosen number is kept while name, protocol and
 *     target stay
 * @param removing its tasks are on the way out, and it goes with the last of them
 * @param addresses its own on each of its networks, which lead to the tasks that serve; none for {@code dnsrr}, nor where the
 *     allocator had none left
 * @param transit the numbers by which nodes pass on to each other what comes to its published ports
 * @param stopped the user wants no task of it for now; its spec remembers how many there are to be
 * @param canary how many slots its update may move to the new spec before the user says that it may go on; empty for all. A
 *     rollout that is over has none
 * @param preDeploy it runs what a deploy needs before it changes anything, belongs to no revision, and stays for its output until the
 *     next deploy
 * @param due when the next run of its schedule begins; empty without one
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

    /** One that runs, and whose updates nobody holds back. */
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

    /** Until the allocator gives it addresses. */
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
        return new Service(
                id, stack, name, version, previous, other, ports, createdAt, updatedAt, removing, addresses, transit,
                stopped, canary, preDeploy, due);
    }

    /** From now on a stack's. */
    public Service ownedBy(StackId owner) {
        return new Service(
                id,
                Optional.of(owner),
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
                stopped,
                canary,
                preDeploy,
                due);
    }

    public Service withPorts(List<PortSpec> given) {
        return new Service(
                id, stack, name, version, previous, progress, given, createdAt, updatedAt, removing, addresses, transit,
                stopped, canary, preDeploy, due);
    }

    public Service withAddresses(SortedMap<NetworkId, Ipv4Address> given) {
        return new Service(
                id, stack, name, version, previous, progress, ports, createdAt, updatedAt, removing, given, transit,
                stopped, canary, preDeploy, due);
    }

    public Service withTransit(List<TransitPort> given) {
        return new Service(
                id, stack, name, version, previous, progress, ports, createdAt, updatedAt, removing, addresses, given,
                stopped, canary, preDeploy, due);
    }

    public Service withoutAddress(NetworkId network) {
        var left = new TreeMap<>(addresses);
        left.remove(network);
        return withAddresses(left);
    }

    /**
     * The next spec: its version, one more than the highest ever used, and the rollout that brings it. A spec that was
     * never reached is no place to go back to, as long as there is one that was.
     */
    public Service moved(SpecVersion next, Progress rollout, Instant at) {
        var reached = Optional.of(version);
        var before = switch (progress) {
            case Progress.Settled _, Progress.RolledBack _ -> reached;
            case Progress.Rolling rolling when rolling.direction() == Progress.Direction.BACK -> reached;
            case Progress.Paused paused when paused.direction() == Progress.Direction.BACK -> reached;
            case Progress.Rolling _, Progress.Paused _ -> previous.or(() -> reached);
        };
        return new Service(
                id,
                stack,
                name,
                next,
                before,
                rollout,
                ports,
                createdAt,
                at,
                removing,
                addresses,
                transit,
                stopped,
                Optional.empty(),
                preDeploy,
                due);
    }

    /** Back on the spec before, which from now on is the only one to go to. */
    public Service back(SpecVersion before, Progress rollback, Instant at) {
        return new Service(
                id,
                stack,
                name,
                before,
                Optional.empty(),
                rollback,
                ports,
                createdAt,
                at,
                removing,
                addresses,
                transit,
                stopped,
                Optional.empty(),
                preDeploy,
                due);
    }

    /** With another version to roll back to. */
    public Service withPrevious(SpecVersion other) {
        return new Service(
                id,
                stack,
                name,
                version,
                Optional.of(other),
                progress,
                ports,
                createdAt,
                updatedAt,
                removing,
                addresses,
                transit,
                stopped,
                canary,
                preDeploy,
                due);
    }

    /** Without tasks until it is started again. */
    public Service stopped(Progress then, Instant at) {
        return new Service(
                id, stack, name, version, previous, then, ports, createdAt, at, removing, addresses, transit, true,
                canary, preDeploy, due);
    }

    /** With its tasks again, if it was stopped. */
    public Service started(Progress then, Instant at) {
        return new Service(
                id, stack, name, version, previous, then, ports, createdAt, at, removing, addresses, transit, false,
                canary, preDeploy, due);
    }

    /** Whose update moves no more than so many slots to the new spec. */
    public Service withCanary(Optional<Integer> slots) {
        return new Service(
                id, stack, name, version, previous, progress, ports, createdAt, updatedAt, removing, addresses, transit,
                stopped, slots, preDeploy, due);
    }

    /** As one that runs before a deploy. */
    public Service asPreDeploy() {
        return new Service(
                id, stack, name, version, previous, progress, ports, createdAt, updatedAt, removing, addresses, transit,
                stopped, canary, true, due);
    }

    /** Whose next run begins then. */
    public Service due(Optional<Due> next) {
        return new Service(
                id, stack, name, version, previous, progress, ports, createdAt, updatedAt, removing, addresses, transit,
                stopped, canary, preDeploy, next);
    }

    public Service onTheWayOut(Instant at) {
        return new Service(
                id,
                stack,
                name,
                version,
                previous,
                Progress.SETTLED,
                ports,
                createdAt,
                at,
                true,
                addresses,
                transit,
                stopped,
                canary,
                preDeploy,
                due);
    }
}
