package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Computes a version number for objects whose specs the cluster does not version, by hashing the spec. The number
 * changes only with the spec, so it detects updates that are based on an outdated spec.
 */
final class SpecHashVersion {
    private static final int NON_NEGATIVE_MASK = 0x7FFF_FFFF;

    private SpecHashVersion() {}

    static long of(Node node) {
        return toPositiveVersion(
                Objects.hash(node.role().name(), node.availability().name(), node.labels()));
    }

    static long ofLabels(SortedMap<String, String> labels) {
        return toPositiveVersion(labels.hashCode());
    }

    static long of(ClusterState state) {
        var settings = state.settings();
        var trust = state.trust();
        return toPositiveVersion(Objects.hash(
                settings.taskHistory(),
                settings.nodeDownAfter(),
                trust.map(Trust::certificateLife),
                trust.map(known -> known.unlockKey().isPresent()),
                trust.map(Trust::externals)));
    }

    /** Converts a hash to a positive number, because a zero would be omitted from the JSON. */
    private static long toPositiveVersion(int hash) {
        return Math.max(1, hash & NON_NEGATIVE_MASK);
    }
}
