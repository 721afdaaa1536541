package io.stackctl.problem;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import java.time.Instant;

/** Finds backups that have failed or are overdue. */
final class BackupProblems {
    private BackupProblems() {}

    static void find(ClusterState state, Instant wallTime, Problems found) {
        for (BackupStatus status : state.backupStatuses()) {
            status.problem(wallTime).ifPresent(message -> add(status, message, found));
        }
    }

    private static void add(BackupStatus status, String message, Problems found) {
        String name = status.subject().name();
        var problem = new Problem(
                ProblemKind.BACKUP,
                status.key(),
                Problem.Severity.CRITICAL,
                name.isEmpty() ? status.repository() : name,
                status.stack(),
                message,
                remedy(status));
        if (name.isEmpty()) {
            found.addForAdmins(problem);
        } else {
            found.add(problem);
        }
    }

    private static Remedy remedy(BackupStatus status) {
        if (status.repository().isEmpty()) {
            return Remedy.of("add a repository with stackctl backup repository add");
        }
        String introduction = "correct the cause, then run";
        return status.subject().kind() == BackupStatus.Kind.PRUNE
                ? Remedy.run(introduction, "backup", "prune")
                : Remedy.run(introduction, "backup", "now", status.subject().name());
    }
}
