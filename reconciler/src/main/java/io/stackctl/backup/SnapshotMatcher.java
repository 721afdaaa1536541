package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.volume.VolumeUsers;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the newest snapshot for each copy of a volume. One replica's data must never end up in another's copy. */
final class SnapshotMatcher {
    private final ClusterState state;
    private final VolumeUsers users;

    SnapshotMatcher(ClusterState state) {
        this.state = state;
        this.users = VolumeUsers.of(state);
    }

    /**
     * A restore from the newest snapshot of one volume copy. {@code replacesExistingCopy} is whether the cluster still has that
     * copy; if not, the restore's {@code from} is only the node on which the snapshot was taken.
     */
    record Match(PlannedRestore planned, boolean replacesExistingCopy) {}

    /**
     * Returns one match per volume copy. {@code rename} maps a volume or service name in the backup to its current
     * name, or to empty to skip the volume.
     */
    List<Match> newestMatches(List<BackupSnapshot> snapshots, Function<String, Optional<String>> rename) {
        var matches = new TreeMap<String, Match>();
        for (var snapshot : snapshots.stream()
                .filter(candidate ->
                        candidate.kind() == Kind.VOLUME && candidate.nodeId().matches("[\\w-]{1,64}"))
                .sorted(BackupSnapshot.OLDEST_FIRST)
                .toList()) {
            for (var subject : snapshot.subjects()) {
                rename.apply(subject.name()).ifPresent(name -> {
                    var copy = rename.apply(subject.copy()).orElse(subject.copy());
                    var node = node(VolumeCopy.volume(state, name), copy, snapshot);
                    var restore = new Restore(
                            snapshot.repository(),
                            snapshot.id(),
                            subject.name(),
                            copy,
                            snapshot.hostname(),
                            node.orElseGet(() -> new NodeId(snapshot.nodeId())),
                            Optional.empty(),
                            0,
                            "");
                    // If the copy has no known node, identify it by slot, so that backups from before a service was
                    // renamed count as the same copy.
                    var identity = node.map(NodeId::value)
                            .or(() -> VolumeCopy.replica(copy).map(claim -> "slot " + claim.slot()))
                            .orElse(copy.equals(VolumeCopy.ONLY) ? "slot 1" : copy);
                    matches.remove(name + " " + copy);
                    var earlier = matches.put(
                            name + " " + identity, new Match(new PlannedRestore(name, restore), node.isPresent()));
                    // Services that constraints keep on different nodes each have their own slot 1, so keep both
                    // copies.
                    if (earlier != null
                            && node.isEmpty()
                            && isOfAnotherService(
                                    earlier.planned().restore(),
                                    restore,
                                    snapshot.services().stream()
                                            .flatMap(service -> rename.apply(service).stream())
                                            .toList())) {
                        matches.put(name + " " + earlier.planned().restore().copy(), earlier);
                    }
                });
            }
        }
        return List.copyOf(matches.values());
    }

    private static boolean isOfAnotherService(Restore earlier, Restore later, List<String> services) {
        return !earlier.from().equals(later.from())
                && !earlier.copy().equals(later.copy())
                && VolumeCopy.replica(earlier.copy())
                        .filter(claim -> services.contains(claim.service()))
                        .isPresent();
    }

    private Optional<NodeId> node(LocalVolume volume, String copy, BackupSnapshot snapshot) {
        var replica = VolumeCopy.replica(copy);
        if (replica.isEmpty() && !copy.equals(VolumeCopy.ONLY)) {
            var origin = new NodeId(snapshot.nodeId());
            if (volume.isOn(origin)) {
                // Do not match a copy that a replica now uses: since the backup, that replica's data may have moved to
                // the node.
                return Optional.of(origin).filter(node -> volume.claimsOn(node).isEmpty());
            }

            return state.nodes()
                    .get(origin)
                    .map(Node::id)
                    .or(() -> single(state.nodes()
                            .values()
                            .filter(node -> node.description().hostname().equals(snapshot.hostname()))
                            .map(Node::id)))
                    .filter(node -> volume.isOn(node)
                            ? volume.claimsOn(node).isEmpty() || isOnlyRead(volume)
                            : !volume.copies().containsKey(node)
                                    && (users.isGlobal(volume.name())
                                            || volume.copies().isEmpty()));
        }
        int slot = replica.map(Claim::slot).orElse(1);
        var slotNodes = volume.nodes().stream()
                .filter(node -> new VolumeCopy(volume.name(), node)
                                .firstReplica(state)
                                .map(Claim::slot)
                                .orElse(1)
                        == slot)
                .toList();
        var claimed = replica.flatMap(volume.claims()::get);
        if (claimed.isPresent()) {
            return claimed.filter(slotNodes::contains);
        }
        // If the backed-up service still mounts the volume but has no recorded copy, its copy was given up. Do not
        // match another service's copy in that case.
        return single(slotNodes.stream())
                .filter(node -> volume.claimsOn(node).isEmpty()
                        || replica.filter(claim -> users.names(volume.name()).contains(claim.service()))
                                .isEmpty());
    }

    /** A restore records such a volume's copies, which gives its readers claims although none has data of its own. */
    private boolean isOnlyRead(LocalVolume volume) {
        var mounting = users.of(volume.name());
        return !mounting.isEmpty()
                && mounting.stream().allMatch(user -> user.mount().readOnly());
    }

    private static Optional<NodeId> single(Stream<NodeId> nodes) {
        var found = nodes.limit(2).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }
}
