package io.stackctl.cli.commands.doctor;

import io.stackctl.backup.CoverageGap;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.NodeHosts;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import java.util.ArrayList;
import java.util.List;

/** Confirms that backups work, and finds nodes without a suitable restic. */
final class BackupChecks {
    private static final int MAX_NAMED_VOLUMES = 5;

    private BackupChecks() {}

    static List<Finding> passed(BackupOverview backups, List<Problem> problems) {
        List<String> unsaved = backups.coverage().stream()
                .flatMap(coverage -> coverage.gaps().stream())
                .filter(gap -> gap.reason().equals(CoverageGap.Reason.NO_REPOSITORY.code()))
                .map(BackupOverview.Gap::name)
                .distinct()
                .toList();
        if (backups.repositories().isEmpty() && !unsaved.isEmpty()) {
            return List.of(withoutRepository(unsaved));
        }
        boolean hasData = backups.coverage()
                .filter(coverage -> !coverage.gaps().isEmpty())
                .isPresent();
        if (backups.repositories().isEmpty() && hasData) {
            // Not a warning, because a repository alone would save none of this data.
            return List.of(
                    Finding.ok("backups", "not in use: the cluster has no repository, so it backs up no volume"));
        }
        boolean failing = problems.stream()
                .anyMatch(problem -> problem.kind().category() == ProblemKind.Category.BACKUP
                        && problem.severity() == Problem.Severity.CRITICAL);
        boolean unchecked = problems.stream().anyMatch(problem -> problem.kind() == ProblemKind.INTERNAL_ERROR);
        return failing || unchecked || backups.repositories().isEmpty()
                ? List.of()
                : List.of(Finding.ok("backups", "no backup has failed or is overdue"));
    }

    private static Finding withoutRepository(List<String> volumes) {
        int more = volumes.size() - MAX_NAMED_VOLUMES;
        String names =
                String.join(", ", volumes.stream().limit(MAX_NAMED_VOLUMES).toList());
        return Finding.warn(
                "backups",
                "the cluster has no backup repository, so these volumes have no backup: " + names
                        + (more > 0 ? " and " + more + " more" : ""),
                "add a repository (see docs/reference/backups.md), or set x-backup: false on volumes that need none");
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
}
