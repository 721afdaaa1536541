package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.StackRevision;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Names the networks, secrets and configs whose labels a rollback leaves as they are. Neither earlier labels nor the
 * time of a change are stored, so every object with a user's label is named.
 */
final class KeptLabels {
    private KeptLabels() {}

    static Optional<String> warning(ClusterState state, StackRevision target) {
        var names = new TreeSet<String>();
        target.networks().stream()
                .flatMap(id -> state.networks().get(id).stream())
                .filter(network -> hasUserLabel(network.spec().labels()))
                .forEach(network -> names.add("network " + network.name()));
        target.secrets().stream()
                .flatMap(id -> state.secrets().get(id).stream())
                .filter(secret -> hasUserLabel(secret.labels()))
                .forEach(secret -> names.add("secret " + secret.name()));
        target.configs().stream()
                .flatMap(id -> state.configs().get(id).stream())
                .filter(config -> hasUserLabel(config.labels()))
                .forEach(config -> names.add("config " + config.name()));
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("a rollback does not restore the labels of " + VolumeWarnings.formatNames(names)
                + "; if they changed after revision " + target.number() + ", deploy that revision's compose files");
    }

    /** Whether the label belongs to stackctl or Docker. */
    static boolean isReserved(String key) {
        return key.startsWith("io.stackctl.") || key.startsWith("com.docker.");
    }

    private static boolean hasUserLabel(Map<String, String> labels) {
        return !labels.keySet().stream().allMatch(KeptLabels::isReserved);
    }
}
