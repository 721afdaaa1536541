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
 * @param transfer present while a move or an import keeps tasks away from the volume
 * @param owner the stack that last declared the volume as its own, or the empty string if it was last declared
 *     external; absent if no declaration is recorded
 */
public record LocalVolume(
        String name,
        SortedMap<NodeId, Copy> copies,
        Table<Claim, NodeId> claims,
        Optional<Transfer> transfer,
        Optional<String> owner) {
    /** The state of the volume on one node. */
    public enum Copy {
        /** Tasks are placed with it. */
        CURRENT,
        /** Left behind by a move, a failover or {@code volume forget}. It stays until an operator removes it. */
        RETIRED,
        /** The target of a transfer that has not completed. Another transfer may overwrite it. */
        INCOMPLETE
    }

    /** One replica of a service. */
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

    public LocalVolume {
        copies = Immutable.sorted((Map<NodeId, Copy>) copies);
    }

    /** Creates a record without a declaration. */
    public LocalVolume(
            String name, SortedMap<NodeId, Copy> copies, Table<Claim, NodeId> claims, Optional<Transfer> transfer) {
        this(name, copies, claims, transfer, Optional.empty());
    }

    /** A volume that is on no node yet. */
    public static LocalVolume named(String name) {
        return new LocalVolume(name, Immutable.emptyMap(), Table.empty(), Optional.empty());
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
        return new LocalVolume(name, changed, claims, transfer, owner);
    }

    public LocalVolume with(Claim claim, NodeId node) {
        return new LocalVolume(name, copies, claims.with(claim, node), transfer, owner);
    }

    public LocalVolume with(Optional<Transfer> other) {
        return new LocalVolume(name, copies, claims, other, owner);
    }

    public LocalVolume ownedBy(String stack) {
        return new LocalVolume(name, copies, claims, transfer, Optional.of(stack));
    }

    public LocalVolume without(Claim claim) {
        return new LocalVolume(name, copies, claims.without(claim), transfer, owner);
    }

    /** Without the node's copy and the claims on it. */
    public LocalVolume without(NodeId node) {
        var remaining = new TreeMap<>(copies);
        remaining.remove(node);
        var kept = claims;
        for (var claim : claimsOn(node)) {
            kept = kept.without(claim);
        }
        return new LocalVolume(name, remaining, kept, transfer, owner);
    }

    /** With the node's copy retired, and without the claims on it. */
    public LocalVolume retiredOn(NodeId node) {
        return without(node).with(node, Copy.RETIRED);
    }
}
