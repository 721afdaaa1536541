package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.NodeHosts;
import io.stackctl.cluster.BackupStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds backups that failed or are overdue, restores that make no progress, and nodes without a suitable restic. */
final class BackupChecks {
    private BackupChecks() {}

    static List<Finding> of(BackupOverview backups, Instant now) {
        var findings = new ArrayList<Finding>();
        for (var status : backups.statuses()) {
            status.problem(now).ifPresent(problem -> findings.add(Finding.fail("backups", problem, remedy(status))));
        }
        if (findings.isEmpty() && !backups.repositories().isEmpty()) {
            findings.add(Finding.ok("backups", "no backup has failed or is overdue"));
        }
        backups.restores().stream()
                .filter(BackupOverview.Restore::stalled)
                .forEach(restore -> findings.add(Finding.fail(
                        "restores",
                        restore.text(),
                        (restore.noBackup() ? "" : "correct the cause, and the restore continues; ")
                                + "to start without the data, run stackctl backup restore --cancel "
                                + restore.volume())));
        return findings;
    }

    /** Checks restic on every node, because a volume can be placed on any node. */
    static List<Finding> ofRestic(List<NodeHosts.Host> hosts) {
        var findings = new ArrayList<Finding>();
        for (var host : hosts) {
            var version = host.resticVersion().orElse("");
            if (host.resticVersion().isEmpty()) {
                findings.add(Finding.warn(
                        "restic", host.name() + " did not report its restic version", "upgrade its daemon"));
            } else if (version.isEmpty() || version.matches("0\\.([0-9]|1[0-3])\\b.*")) {
                findings.add(Finding.fail(
                        "restic",
                        host.name() + (version.isEmpty() ? " has no restic" : " has restic " + version)
                                + ", so it cannot back up or restore",
                        "install restic 0.14 or later on that node"));
            }
        }
        return findings.isEmpty() && !hosts.isEmpty()
                ? List.of(Finding.ok("restic", "0.14 or later on every node that responded"))
                : findings;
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
