package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.project.SourceLabel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes settings as the lines of a compose file, for a remedy that the user pastes. */
final class ComposeLines {
    private ComposeLines() {}

    /** The entry of a service's {@code volumes} for a host path. */
    static String bind(String source, String target) {
        return "- " + scalar(source + ":" + target);
    }

    /** The entry of a service's list of mounts. */
    static String mount(String stack, MountSpec.Volume volume) {
        Optional<SourceLabel> source = SourceLabel.of(volume.labels());
        if (source.isPresent()) {
            String directory = "./" + source.get().path();
            return bind(
                    directory
                            + volume.subpath()
                                    .filter(_ -> !volume.labels().containsKey(SourceLabel.FILE_LABEL))
                                    .map("/"::concat)
                                    .orElse(""),
                    volume.target());
        }
        if (volume.name().isEmpty()) {
            return "- " + scalar(volume.target());
        }
        String key = key(stack, volume.name().get());
        return volume.subpath()
                .map(subpath -> "- {type: volume, source: " + key + ", target: " + scalar(volume.target())
                        + ", volume: {subpath: " + scalar(subpath) + "}}")
                .orElseGet(() -> bind(key, volume.target()));
    }

    /** The top-level entry that {@link #mount} refers to. Empty if it needs none, or driver options, which may hold passwords. */
    static Optional<String> declaration(String stack, MountSpec.Volume volume) {
        return volume.name()
                .filter(_ ->
                        volume.onNodeDisk() && SourceLabel.of(volume.labels()).isEmpty())
                .map(name -> key(stack, name) + ": {name: " + scalar(name)
                        + (volume.described() ? "}" : ", external: true}"));
    }

    private static String key(String stack, String volume) {
        String prefix = stack + "_";
        return (volume.startsWith(prefix) ? volume.substring(prefix.length()) : volume).replaceAll("[^\\w.-]", "");
    }

    /** The constraint that only this node meets. */
    static String constraint(ClusterState state, Node node) {
        String hostname = node.description().hostname();
        long namesakes = state.nodes()
                .values()
                .filter(other -> other.description().hostname().equalsIgnoreCase(hostname))
                .count();
        return namesakes == 1
                ? "node.hostname == " + hostname
                : "node.id == " + node.id().value();
    }

    /** The policy of a volume or a mount. */
    static String backup(BackupPolicy policy) {
        var keys = new ArrayList<>(List.of("schedule: " + scalar(policy.schedule())));
        if (!policy.timezone().equals(Schedule.DEFAULT_ZONE)) {
            keys.add("timezone: " + scalar(policy.timezone()));
        }
        policy.repository().ifPresent(name -> keys.add("repository: " + scalar(name)));
        keys.add(policy.keep().entrySet().stream()
                .map(kept -> kept.getKey().text() + ": " + kept.getValue())
                .collect(Collectors.joining(", ", "keep: {", "}")));
        if (!policy.maxPause().equals(BackupPolicy.DEFAULT_MAX_PAUSE)) {
            keys.add("max_pause: " + policy.maxPause().toMillis() + "ms");
        }
        if (policy.liveFallback()) {
            keys.add("fallback: live");
        }
        return "x-backup: {" + String.join(", ", keys) + "}";
    }

    private static String scalar(String text) {
        return text.matches("[A-Za-z./][\\w./:-]*")
                ? text
                : "'" + text.replace("'", "''").replace("$", "$$") + "'";
    }
}
