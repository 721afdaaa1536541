package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where the data of a named, node-local volume is. The record outlives the services that mount the volume, as the data
 * does, so it refers to services by name.
 *
 * @param copies the nodes whose engine has a volume of this name
 * @param claims the node that holds the data of each replica
 * @param transfer present while a move or an import prevents tasks from mounting the volume
 * @param owner the stack that last declared the volume as its own, or the empty string if it was last declared
 *     external; absent if no declaration is recorded
 * @param restores the unfinished restores from a backup, at most one per copy
 * @param standby internal; present if the volume has or needs a standby
 * @param unwritten the nodes whose current copy has nothing but the project's files, which any node can get again
 */
public record LocalVolume(
        String name,
        SortedMap<NodeId, Copy> copies,
        Table<Claim, NodeId> claims,
        Optional<Transfer> transfer,
        Optional<String> owner,
        List<Restore> restores,
        Optional<StandbyState> standby,
        SortedSet<NodeId> unwritten) {
    /** The state of the volume on one node. */
    public enum Copy {
        /** Holds the data in use. Tasks are scheduled on its node. */
        CURRENT,
        /** Left behind by a move, a failover or {@code volume forget}. It stays until an operator removes it. */
        RETIRED,
        /** The target of a transfer that has not completed. Another transfer may overwrite it. */
        INCOMPLETE
    }

    /** Identifies a service replica that has data in the volume. */
    public record Claim(String service, int slot) implements Comparable<Claim> {
        private static final Comparator<Claim> ORDER =
                Comparator.comparing(Claim::service).thenComparingInt(Claim::slot);

        @Override
        public int compareTo(Claim other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * A move or an import in progress.
     *
     * @param id shared by all volumes that move together
     * @param from empty for an import
     * @param until when the transfer is abandoned, unless it is renewed
     */
    public record Transfer(String id, Optional<NodeId> from, NodeId to, Instant until) {
        public boolean involves(NodeId node) {
            return to.equals(node) || from.filter(node::equals).isPresent();
        }
    }

    /**
     * An unfinished restore. Unlike a transfer it never expires, because the data on disk may be missing, or from a
     * different point in time than the service's other volumes.
     *
     * @param snapshot the restic snapshot ID; empty if the copy is lost and has no backup
     * @param directory the volume's name in the snapshot
     * @param copy the name of the volume's copy in the backup; see {@link BackupStatus.Subject}
     * @param hostname the hostname of the node on which the backup was taken
     * @param from the node of the copy that is replaced, which may have left the cluster
     * @param to the node that receives the data; empty until one is chosen
     * @param minimumNodes how many nodes must be ready before the receiving node is chosen
     * @param error why the last attempt failed; empty if none has failed
     */
    public record Restore(
            String repository,
            String snapshot,
            String directory,
            String copy,
            String hostname,
            NodeId from,
            Optional<NodeId> to,
            int minimumNodes,
            String error) {
        /**
         * Whether the data is expected on the disk of {@code from}, which has not connected since the cluster was
         * restored. Such a restore has a directory but no snapshot, and ends when that node connects.
         */
        public boolean awaitsNode() {
            return snapshot.isEmpty() && !directory.isEmpty();
        }

        public Restore withTarget(NodeId node) {
            return new Restore(
                    repository, snapshot, directory, copy, hostname, from, Optional.of(node), minimumNodes, error);
        }

        public Restore withError(String other) {
            return new Restore(repository, snapshot, directory, copy, hostname, from, to, minimumNodes, other);
        }
    }

    public LocalVolume {
        restores = List.copyOf(restores);
        copies = Immutable.sorted((Map<NodeId, Copy>) copies);
        // A transfer or a restore can replace the files, and a standby follows one copy.
        var observed = new TreeSet<NodeId>();
        if (transfer.isEmpty() && restores.isEmpty() && standby.isEmpty()) {
            for (NodeId node : unwritten) {
                if (copies.get(node) == Copy.CURRENT) {
                    observed.add(node);
                }
            }
        }
        unwritten = Immutable.sorted(observed);
    }

    /** A volume that is on no node yet. */
    public static LocalVolume named(String name) {
        return new LocalVolume(
                name,
                Immutable.emptyMap(),
                Table.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                new TreeSet<>());
    }

    /** The nodes with a current copy. */
    public SortedSet<NodeId> nodes() {
        var nodes = new TreeSet<>(copies.keySet());
        nodes.removeIf(node -> !isOn(node));
        return nodes;
    }

    public boolean isOn(NodeId node) {
        return copies.get(node) == Copy.CURRENT;
    }

    /** Whether the node has a current copy that may hold more than the project's files. */
    public boolean hasDataOn(NodeId node) {
        return isOn(node) && !unwritten.contains(node);
    }

    /** Whether there are current copies, and none holds more than the project's files. */
    public boolean isUnwritten() {
        return !unwritten.isEmpty() && unwritten.equals(nodes());
    }

    /** Has no effect on a copy that is not current, or on a volume with a transfer, a restore or a standby. */
    public LocalVolume withUnwritten(NodeId node, boolean isUnwritten) {
        var changed = new TreeSet<>(unwritten);
        var _ = isUnwritten ? changed.add(node) : changed.remove(node);
        return new LocalVolume(name, copies, claims, transfer, owner, restores, standby, changed);
    }

    /** The replicas whose data is on the node. */
    public List<Claim> claimsOn(NodeId node) {
        return claims.keys()
                .filter(claim -> claims.get(claim).filter(node::equals).isPresent())
                .toList();
    }

    public LocalVolume with(NodeId node, Copy copy) {
        if (copies.get(node) == copy) {
            return this;
        }
        var changed = new TreeMap<>(copies);
        changed.put(node, copy);
        return new LocalVolume(name, changed, claims, transfer, owner, restores, standby, unwritten);
    }

    public LocalVolume with(Claim claim, NodeId node) {
        return new LocalVolume(name, copies, claims.with(claim, node), transfer, owner, restores, standby, unwritten);
    }

    public LocalVolume with(Optional<Transfer> other) {
        return new LocalVolume(name, copies, claims, other, owner, restores, standby, unwritten);
    }

    public LocalVolume ownedBy(String stack) {
        return new LocalVolume(name, copies, claims, transfer, Optional.of(stack), restores, standby, unwritten);
    }

    public LocalVolume withRestores(List<Restore> others) {
        return new LocalVolume(name, copies, claims, transfer, owner, others, standby, unwritten);
    }

    public LocalVolume withStandby(Optional<StandbyState> other) {
        return new LocalVolume(name, copies, claims, transfer, owner, restores, other, unwritten);
    }

    /** Whether the restore keeps tasks from mounting the volume on the node. */
    public boolean blocks(Restore restore, NodeId node) {
        if (restore.awaitsNode()) {
            return !isOn(node);
        }
        return restore.from().equals(node) || restore.to().map(node::equals).orElseGet(() -> !isOn(node));
    }

    public boolean awaitsRestore(NodeId node) {
        return restores.stream().anyMatch(restore -> blocks(restore, node));
    }

    public LocalVolume without(Claim claim) {
        return new LocalVolume(name, copies, claims.without(claim), transfer, owner, restores, standby, unwritten);
    }

    /**
     * Returns this record without the node's copy, and without the claims of the replicas whose data is on that node.
     */
    public LocalVolume without(NodeId node) {
        var remaining = new TreeMap<>(copies);
        remaining.remove(node);
        var kept = claims;
        for (var claim : claimsOn(node)) {
            kept = kept.without(claim);
        }
        return new LocalVolume(name, remaining, kept, transfer, owner, restores, standby, unwritten);
    }

    /**
     * Returns this record with the node's copy marked as retired, and without the claims of the replicas whose data is
     * on that node.
     */
    public LocalVolume retiredOn(NodeId node) {
        return without(node).with(node, Copy.RETIRED);
    }

    /** Whether a transfer or a restore is in progress. */
    public boolean hasTransferOrRestore() {
        return transfer.isPresent() || !restores.isEmpty();
    }
}
