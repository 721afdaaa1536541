package io.stackctl.cluster;

import io.stackctl.cluster.copy.ServiceCopy;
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
 * @param stopped whether the service is stopped; the spec keeps the replica count
 * @param canary how many slots the update may change before the user promotes it; empty if there is no limit or the
 *     rollout has ended
 * @param preDeploy whether it runs a pre-deploy command; such a service belongs to no revision and is kept for its logs
 *     until the next deploy
 * @param due the next scheduled run; empty without a schedule
 * @param stopCause has no meaning unless the service is stopped
 * @param recreatedIn the latest version that was deployed to replace the containers of all earlier versions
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
        Optional<Due> due,
        StopCause stopCause,
        Optional<SpecVersion> recreatedIn) {
    public Service {
        ports = List.copyOf(ports);
        addresses = Immutable.sorted((Map<NetworkId, Ipv4Address>) addresses);
        transit = List.copyOf(transit);
        stopCause = stopped ? stopCause : StopCause.BY_USER;
        canary = progress instanceof Progress.Settled || progress instanceof Progress.RolledBack
                ? Optional.empty()
                : canary;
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
                List.of(),
                false,
                Optional.empty(),
                false,
                Optional.empty(),
                StopCause.BY_USER,
                Optional.empty());
    }

    public SpecKey spec() {
        return new SpecKey(id, version);
    }

    public Service with(Progress other) {
        return ServiceCopy.of(this).progress(other).build();
    }

    /** Returns a copy owned by the given stack. */
    public Service ownedBy(StackId owner) {
        return ServiceCopy.of(this).stack(Optional.of(owner)).build();
    }

    public Service withPorts(List<PortSpec> newPorts) {
        return ServiceCopy.of(this).ports(newPorts).build();
    }

    public Service withAddresses(SortedMap<NetworkId, Ipv4Address> newAddresses) {
        return ServiceCopy.of(this).addresses(newAddresses).build();
    }

    public Service withTransit(List<TransitPort> transitPorts) {
        return ServiceCopy.of(this).transit(transitPorts).build();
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
            case Progress.Rolling _, Progress.Paused _ ->
                progress.isUnfinishedRollback() ? current : previous.or(() -> current);
        };
        return ServiceCopy.of(this)
                .version(next)
                .previous(rollbackTarget)
                .progress(rollout)
                .updatedAt(at)
                .canary(Optional.empty())
                .build();
    }

    /** Returns the service to its previous spec, leaving no further version to roll back to. */
    public Service back(SpecVersion rollbackTarget, Progress rollback, Instant at) {
        return ServiceCopy.of(this)
                .version(rollbackTarget)
                .previous(Optional.empty())
                .progress(rollback)
                .updatedAt(at)
                .canary(Optional.empty())
                .build();
    }

    /** Returns a copy with a different version to roll back to. */
    public Service withPrevious(SpecVersion other) {
        return ServiceCopy.of(this).previous(Optional.of(other)).build();
    }

    /** Stops the service: it has no tasks until it is started again. If a user has stopped it, that stop continues. */
    public Service stopped(Progress newProgress, Instant at) {
        return ServiceCopy.of(this)
                .progress(newProgress)
                .updatedAt(at)
                .stopped(true)
                .stopCause(isStoppedByUser() ? stopCause : StopCause.BY_USER)
                .build();
    }

    /** Returns a copy whose current version starts no container of an earlier one. */
    public Service recreated() {
        return ServiceCopy.of(this).recreatedIn(Optional.of(version)).build();
    }

    public Service withStopCause(StopCause cause) {
        return ServiceCopy.of(this).stopCause(cause).build();
    }

    public boolean isStoppedByUser() {
        return stopped && stopCause instanceof StopCause.ByUser;
    }

    /** Starts the service again if it was stopped. */
    public Service started(Progress newProgress, Instant at) {
        return ServiceCopy.of(this)
                .progress(newProgress)
                .updatedAt(at)
                .stopped(false)
                .build();
    }

    /** Limits the service's update to the given number of slots. */
    public Service withCanary(Optional<Integer> slots) {
        return ServiceCopy.of(this).canary(slots).build();
    }

    /** Marks the service as a pre-deploy command. */
    public Service asPreDeploy() {
        return ServiceCopy.of(this).preDeploy(true).build();
    }

    /** Sets the next scheduled run. */
    public Service due(Optional<Due> next) {
        return ServiceCopy.of(this).due(next).build();
    }

    /** Returns a copy that is marked for removal. */
    public Service markedForRemoval(Instant at) {
        return ServiceCopy.of(this)
                .progress(Progress.SETTLED)
                .updatedAt(at)
                .removing(true)
                .build();
    }
}
