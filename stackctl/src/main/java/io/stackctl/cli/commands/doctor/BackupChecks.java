package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cluster.BackupStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds backups that failed or are overdue, and restores that make no progress. */
final class BackupChecks {
    private BackupChecks() {}

    static List<Finding> of(BackupOverview backups, Instant now) {
        var found = new ArrayList<Finding>();
        for (var status : backups.statuses()) {
            status.problem(now).ifPresent(problem -> found.add(Finding.fail("backups", problem, remedy(status))));
        }
        if (found.isEmpty() && !backups.repositories().isEmpty()) {
            found.add(Finding.ok("backups", "no backup has failed or is overdue"));
        }
        backups.restores().stream()
                .filter(BackupOverview.Restore::stalled)
                .forEach(restore -> found.add(Finding.fail(
                        "restores",
                        restore.text(),
                        (restore.noBackup() ? "" : "correct the cause, and the restore continues; ")
                                + "to do without the data, run stackctl backup restore --cancel " + restore.volume())));
        return found;
    }

    private static String remedy(BackupStatus status) {
        if (status.repository().isEmpty()) {
            return "add a repository with stackctl backup repository add";
        }
        return ("correct the cause, then run stackctl backup "
                        + (status.subject().kind() == BackupStatus.Kind.PRUNE
                                ? "prune"
                                : "now " + status.subject().name()))
                .strip();
    }
}
