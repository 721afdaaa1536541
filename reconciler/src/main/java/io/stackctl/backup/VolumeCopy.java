package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A volume's data on one node. */
public record VolumeCopy(String name, NodeId node) implements Comparable<VolumeCopy> {
    /** The name, in backups, of a volume's sole copy that belongs to no replica, such as the volume of a job. */
    static final String ONLY = "only";

    private static final Comparator<VolumeCopy> ORDER =
            Comparator.comparing(VolumeCopy::name).thenComparing(VolumeCopy::node);
    private static final Pattern REPLICA = Pattern.compile("(.+)\\.([1-9][0-9]{0,8})");

    static LocalVolume volume(ClusterState state, String name) {
        return state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
    }

    Optional<Claim> firstReplica(ClusterState state) {
        return volume(state, name).claimsOn(node).stream().min(Comparator.comparingInt(Claim::slot));
    }

    /**
     * Returns the identity of this copy in backups. If a replica uses the copy, it is named {@code SERVICE.SLOT},
     * because unlike a node ID that name survives a move and a restore.
     */
    public Subject subject(ClusterState state, boolean global) {
        return new Subject(
                Kind.VOLUME,
                name,
                firstReplica(state)
                        .map(claim -> claim.service() + "." + claim.slot())
                        .orElse(
                                !global
                                                && List.copyOf(volume(state, name)
                                                                .nodes())
                                                        .equals(List.of(node))
                                        ? ONLY
                                        : node.value()));
    }

    /**
     * Parses a copy name of the form {@code SERVICE.SLOT}, as {@link #subject} creates it. Returns empty for other
     * names.
     */
    static Optional<Claim> replica(String copy) {
        var match = REPLICA.matcher(copy);
        return match.matches()
                ? Optional.of(new Claim(match.group(1), Integer.parseInt(match.group(2))))
                : Optional.empty();
    }

    @Override
    public int compareTo(VolumeCopy other) {
        return ORDER.compare(this, other);
    }
}
