package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Warns about typing errors in {@link Colocation#LABEL}, which would silently let services run apart. */
final class ColocationWarnings {
    private static final List<String> SPELLINGS =
            List.of(Colocation.LABEL, Colocation.LABEL.replaceFirst("^io\\.", ""));

    private ColocationWarnings() {}

    static List<String> of(PlanDraft draft, ClusterState after) {
        var warnings = new ArrayList<String>();
        for (PlannedService service : draft.planned) {
            warnings.addAll(misspelledLabels(service.spec()));
            warnings.addAll(containerLabels(service.spec()));
            if (Colocation.hasPeers(service.spec())) {
                List<String> names = Owners.services(after)
                        .filter(other -> draft.owns(other.stack()))
                        .flatMap(other -> after.specs().get(other.spec()).stream())
                        .map(ServiceSpec::name)
                        .toList();
                warnings.addAll(misspelledPeers(service.spec(), names));
            }
        }
        return warnings;
    }

    private static List<String> misspelledLabels(ServiceSpec spec) {
        return spec.labels().keySet().stream()
                .filter(label -> !label.equals(Colocation.LABEL))
                .filter(ColocationWarnings::resemblesLabel)
                .map(label -> "service %s: the label %s has no effect on placement; did you mean %s?"
                        .formatted(spec.name(), label, Colocation.LABEL))
                .toList();
    }

    /** In a compose file, {@code labels} without {@code deploy} belong to the container. */
    private static List<String> containerLabels(ServiceSpec spec) {
        if (spec.labels().containsKey(Colocation.LABEL)) {
            return List.of();
        }
        return spec.container().labels().keySet().stream()
                .filter(ColocationWarnings::resemblesLabel)
                .map(label ->
                        "service %s: the container label %s has no effect on placement; set %s under deploy.labels"
                                .formatted(spec.name(), label, Colocation.LABEL))
                .toList();
    }

    private static boolean resemblesLabel(String label) {
        return Nearest.to(label, SPELLINGS.stream()).isPresent();
    }

    /** Reports only a name that resembles another service's, because a partial deploy or a profile may omit a peer. */
    private static List<String> misspelledPeers(ServiceSpec spec, List<String> names) {
        SortedSet<String> peers = Colocation.peers(spec);
        return peers.stream()
                .filter(peer -> !names.contains(peer))
                .flatMap(peer -> {
                    Stream<String> unlisted =
                            names.stream().filter(name -> !peers.contains(name) && !name.equals(spec.name()));
                    return Nearest.to(peer, unlisted).stream()
                            .map(meant -> "service %s: the label %s names the unknown service %s; did you mean %s?"
                                    .formatted(spec.name(), Colocation.LABEL, peer, meant));
                })
                .toList();
    }
}
