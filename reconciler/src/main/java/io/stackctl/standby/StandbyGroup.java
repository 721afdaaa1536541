package io.stackctl.standby;

import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.StandbyPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Volumes that have one standby.
 *
 * @param name the first volume that has a policy
 * @param volumes those that have a location, sorted by name
 * @param globalWriter a global service that writes one of the volumes; it is not a member, because it does not move
 */
public record StandbyGroup(
        String name,
        StandbyPolicy policy,
        List<GroupMember> members,
        List<LocalVolume> volumes,
        Optional<String> globalWriter) {
    public List<String> names() {
        return volumes.stream().map(LocalVolume::name).toList();
    }

    /** The stack that asks for the standby; empty for a standalone service. */
    public String stack() {
        return declaringStacks().findFirst().orElse("");
    }

    private Stream<String> declaringStacks() {
        return members.stream()
                .filter(member -> StandbyPolicy.isDeclaredIn(member.spec().labels()))
                .map(GroupMember::stack);
    }

    /** The node that has all of the volumes; empty if they cannot be copied from one node. */
    public Optional<NodeId> source() {
        var nodes = new TreeSet<NodeId>();
        volumes.forEach(volume -> nodes.addAll(volume.nodes()));
        return nodes.size() == 1 && hostDirectory().isEmpty() ? Optional.of(nodes.first()) : Optional.empty();
    }

    /** A directory of the host that keeps a member on its node. */
    public Optional<DataDirectory> hostDirectory() {
        return members.stream()
                .flatMap(member -> DataDirectory.of(member.spec()).stream())
                .findFirst();
    }

    /** The stored state. Operations change all volumes alike, but one that has just joined the group has no copy. */
    public StandbyState standby() {
        return volumes.stream()
                .flatMap(volume -> volume.standby().stream())
                .max(Comparator.comparing(
                        standby -> standby.copy().map(StandbyState.Copy::dataAt).orElse(Instant.MIN)))
                .orElse(StandbyState.EMPTY);
    }

    /** The copy, if it covers every volume and none has been replaced since. */
    public Optional<StandbyState.Copy> completeCopy() {
        Optional<StandbyState.Copy> copy = standby().copy();
        boolean coversAll = volumes.stream()
                .allMatch(volume -> volume.standby().flatMap(StandbyState::copy).equals(copy));
        return copy.filter(found -> coversAll && !found.outdated() && source().isPresent());
    }

    /** Whether a failover would lose writes that the volumes' node will probably bring back. */
    public boolean awaitsReboot() {
        return standby().rebootExpected() && !FinalCopies.hasEveryWrite(volumes);
    }

    /** How long the volumes' node must be out of contact before an automatic failover. */
    public Duration failoverWait() {
        return awaitsReboot() ? extendedWait() : policy.nodeWait();
    }

    /** The wait for a node that will probably return. */
    Duration extendedWait() {
        return Collections.max(List.of(policy.nodeWait(), NodeShutdown.REBOOT_TIMEOUT));
    }

    /** Why the standby's node lacks an image of the services; empty if none is known to be missing. */
    public Optional<String> imageError() {
        return standby().copy().flatMap(StandbyState.Copy::imageError);
    }

    public boolean isBusy() {
        return volumes.stream().anyMatch(LocalVolume::hasTransferOrRestore);
    }

    public boolean isStale(Instant dataAt, Instant now) {
        return now.isAfter(dataAt.plus(policy.maxAge()));
    }

    /** The earliest time for the step, given its last failure. */
    public Instant retryAt(StandbyState.Step step) {
        return standby()
                .failureDelaying(step)
                .map(failure -> StandbyLimits.retryAt(step, failure))
                .orElse(Instant.MIN);
    }

    /** A writer from a stack that has not asked for a standby. One stack cannot accept the loss of another's writes. */
    public Optional<GroupMember> foreignWriter() {
        List<String> stacks = declaringStacks().toList();
        return members.stream()
                .filter(member -> member.writes() && !stacks.contains(member.stack()))
                .findFirst();
    }

    boolean needsLeaseOnGlobalWriter() {
        return policy.lease() && globalWriter.isPresent();
    }

    /** Why the services' specs prevent the automatic failover that the policy asks for. */
    public Optional<String> whyNotAutomatic() {
        if (!policy.automatic()) {
            return Optional.empty();
        }
        if (foreignWriter().isPresent()) {
            return Optional.of("service " + foreignWriter().get().spec().name()
                    + " of another stack would lose writes too, and has no x-standby");
        }
        if (needsLeaseOnGlobalWriter()) {
            return Optional.of("global service " + globalWriter.orElseThrow()
                    + " writes its data and cannot have a lease; make that mount read-only");
        }
        return members.stream()
                .filter(member -> policy.lease()
                        && member.writes()
                        && member.spec().timings().lease().isEmpty())
                .map(member -> "service " + member.spec().name() + " has no x-lease")
                .findFirst();
    }
}
