package io.stackctl.cli.commands.backup;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.output.Durations;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.compose.ShellWords;
import io.stackctl.inspect.Fields;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import io.stackctl.text.ByteSizes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code stackctl backup inspect}. */
record SnapshotDetails(BackupOverview overview) {
    Value.Struct of(BackupSnapshot snapshot) {
        return new Fields()
                .put("ID", Value.of(snapshot.backupId()))
                .put("Snapshot", Value.of(snapshot.id()))
                .put("Repository", Value.of(snapshot.repository()))
                .put("Time", Value.of(snapshot.time().toString()))
                .put("Kind", Value.of(snapshot.kind().text()))
                .put("Paths", Value.of(paths(snapshot)))
                .put("Cluster", Value.of(snapshot.clusterId()))
                .put("Origin", Value.of(snapshot.origin()))
                .put("Node", Value.of(snapshot.hostname()))
                .put("NodeID", Value.of(snapshot.nodeId()))
                .put("Stacks", Value.of(snapshot.stacks()))
                .put("Services", Value.of(snapshot.services()))
                .put("Size", Value.of(snapshot.size()))
                .put("PauseMillis", Value.of(snapshot.pause().toMillis()))
                .put("Live", Value.of(snapshot.live()))
                .put("Manual", Value.of(snapshot.manual()))
                .put("ResticCommand", Value.of(command(snapshot)))
                .value();
    }

    String pretty(BackupSnapshot snapshot) {
        return Stream.of(
                        "ID:        " + snapshot.backupId(),
                        "Snapshot:  " + snapshot.shortId() + " in " + snapshot.repository(),
                        "Taken:     " + BackupRows.time(snapshot.time()) + " on " + snapshot.hostname(),
                        "Paths:     " + String.join(", ", paths(snapshot)),
                        "Size:      " + ByteSizes.rounded(snapshot.size(), 1),
                        "Pause:     "
                                + (snapshot.live()
                                        ? "none; the files were saved while they changed"
                                        : Durations.brief(snapshot.pause())),
                        "Read with: " + command(snapshot))
                .map(line -> TerminalText.singleLine(line) + "\n")
                .collect(Collectors.joining());
    }

    private static List<String> paths(BackupSnapshot snapshot) {
        return snapshot.subjects().stream()
                .map(subject -> "/" + BackupSnapshot.path(subject))
                .distinct()
                .toList();
    }

    /**
     * Returns the restic command that restores the snapshot. Only admins receive the repository's location; other users
     * get a placeholder.
     */
    private String command(BackupSnapshot snapshot) {
        var location = overview.repository(snapshot.repository())
                .map(BackupRepository::location)
                .filter(text -> !text.isEmpty())
                .orElse("LOCATION");
        return ShellWords.join(List.of(
                "restic", "-r", location, "restore", snapshot.shortId(), "--target", "restored-" + snapshot.shortId()));
    }
}
