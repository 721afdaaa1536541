package io.stackctl.cli.commands.backup;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.listing.Cells;
import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import io.stackctl.text.ByteSizes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rows of the {@code backup} listings. */
final class BackupRows {
    static final Layout REPOSITORIES = Layout.of(
            "{{.Name}}\t{{.Location}}\t{{.Mode}}\t{{.DefaultPolicy}}",
            "{{.Name}}",
            "name: {{.Name}}\nlocation: {{.Location}}\nmode: {{.Mode}}\n",
            "Name",
            "NAME",
            "Location",
            "LOCATION",
            "Mode",
            "MODE",
            "DefaultPolicy",
            "DEFAULT POLICY",
            "ID",
            "ID");

    static final Layout SNAPSHOTS = Layout.of(
            "{{.ID}}\t{{.Snapshot}}\t{{.Time}}\t{{.Kind}}\t{{.Name}}\t{{.Node}}\t{{.Size}}\t{{.Repository}}",
            "{{.ID}}",
            "id: {{.ID}}\nsnapshot: {{.Snapshot}}\ntime: {{.Time}}\n",
            "ID",
            "ID",
            "Snapshot",
            "SNAPSHOT",
            "Time",
            "TIME",
            "Kind",
            "KIND",
            "Name",
            "NAME",
            "Node",
            "NODE",
            "Size",
            "SIZE",
            "Repository",
            "REPOSITORY",
            "Cluster",
            "CLUSTER",
            "Origin",
            "ORIGIN");

    /** Only the table names the leader's own jobs: for scripts, the field is a name that other commands accept, or empty. */
    private static final String STATUS_NAME =
            "{{if .Name}}{{.Name}}{{else if eq .Kind \"cluster\"}}(cluster){{else}}(repository){{end}}";

    static final Layout STATUSES = Layout.of(
            STATUS_NAME
                    + "\t{{.Kind}}\t{{.CopyName}}\t{{.Repository}}\t{{.Schedule}}\t{{.LastGood}}\t{{.Next}}\t{{.Error}}",
            "{{.Name}}",
            "name: {{.Name}}\nkind: {{.Kind}}\ncopy: {{.Copy}}\n",
            "Name",
            "NAME",
            "Kind",
            "KIND",
            "Copy",
            "COPY",
            "Repository",
            "REPOSITORY",
            "Schedule",
            "SCHEDULE",
            "LastGood",
            "LAST GOOD",
            "Next",
            "NEXT",
            "Error",
            "ERROR",
            "Stack",
            "STACK",
            "LastGoodAt",
            "LAST GOOD AT",
            "CopyName",
            "COPY",
            "Reason",
            "REASON",
            "Explanation",
            "WHY UNCOVERED");

    static final Layout STATUSES_WITH_GAPS =
            new Layout(STATUSES.table() + "\t{{.Explanation}}", STATUSES.quiet(), STATUSES.raw(), STATUSES.headers());

    private static final int MAX_LISTED_NODES = 3;

    private BackupRows() {}

    static Value.Struct of(BackupRepository repository) {
        return new RowBuilder()
                .put("Name", repository.name())
                .put("ID", repository.id())
                .put("Location", repository.location())
                .put("Mode", repository.mode().text())
                .put("DefaultPolicy", repository.defaultPolicy().orElse(""))
                .row();
    }

    /**
     * Anyone with write access to the repository can set a snapshot's tags, so values from tags are forced onto one
     * line: a line break must not add a line to the output of {@code --quiet} or a template.
     */
    static Value.Struct of(BackupSnapshot snapshot) {
        return new RowBuilder()
                .put("ID", TerminalText.singleLine(snapshot.backupId()))
                .put("Snapshot", snapshot.shortId())
                .put("Time", time(snapshot.time()))
                .put("Kind", snapshot.kind().text() + (snapshot.live() ? " (live)" : ""))
                .put(
                        "Name",
                        snapshot.subjects().stream()
                                .map(BackupStatus.Subject::name)
                                .distinct()
                                .collect(Collectors.joining(",")))
                .put("Node", TerminalText.singleLine(snapshot.hostname()))
                .put("Size", ByteSizes.rounded(snapshot.size(), 1))
                .put("Repository", snapshot.repository())
                .put("Cluster", TerminalText.singleLine(snapshot.clusterId()))
                .put("Origin", TerminalText.singleLine(snapshot.origin()))
                .row();
    }

    static Value.Struct of(BackupStatus status, BackupOverview.Coverage coverage, Instant now) {
        String copy = status.subject().copy();
        Optional<BackupOverview.Gap> gap =
                coverage.gaps().stream().filter(found -> found.explains(status)).findFirst();
        return new RowBuilder()
                .put("Name", status.subject().name())
                .put("Kind", status.subject().kind().text())
                .put("Copy", copy)
                .put("CopyName", coverage.hostnames().getOrDefault(copy, copy))
                .put("Reason", gap.map(BackupOverview.Gap::reason).orElse(""))
                .put("Explanation", gap.map(BackupOverview.Gap::explanation).orElse(""))
                .put("Repository", status.repository())
                .put("Stack", status.stack())
                .put("Schedule", status.schedule())
                .put(
                        "LastGood",
                        status.lastSuccess().map(at -> Cells.backupAge(at, now)).orElse("never"))
                .put("LastGoodAt", status.lastSuccess().map(BackupRows::time).orElse(""))
                .put("Next", status.due().map(BackupRows::time).orElse(""))
                .put(
                        "Error",
                        status.failure()
                                .map(BackupStatus.Failure::error)
                                .orElse(status.problem(now).isPresent() ? "overdue" : ""))
                .row();
    }

    /** Shows an unfinished restore as a row in the {@link #STATUSES} layout. */
    static Value.Struct of(BackupOverview.Restore restore) {
        var row = new RowBuilder();
        STATUSES.headers().keySet().forEach(field -> row.put(field, ""));
        return row.put("Name", restore.volume())
                .put("Kind", "restore")
                .put("Copy", restore.node())
                .put("CopyName", restore.node())
                .put("Next", restore.stalled() ? "waiting" : "in progress")
                .put("Error", restore.noBackup() && restore.error().isEmpty() ? "no backup" : restore.error())
                .row();
    }

    static Value.Struct of(BackupOverview.Gap gap) {
        var row = new RowBuilder();
        STATUSES.headers().keySet().forEach(field -> row.put(field, ""));
        String nodes = String.join(",", gap.nodes());
        return row.put("Name", TerminalText.singleLine(gap.name()))
                .put("Kind", "uncovered")
                .put("Copy", nodes)
                .put(
                        "CopyName",
                        gap.nodes().size() > MAX_LISTED_NODES ? gap.nodes().size() + " nodes" : nodes)
                .put("Stack", gap.stack())
                .put("Reason", gap.reason())
                .put("Explanation", gap.explanation())
                .row();
    }

    static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
