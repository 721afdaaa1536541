package io.stackctl.problem;

import io.stackctl.backup.BackupCoverage;
import io.stackctl.backup.CoverageGap;
import io.stackctl.backup.RepositoryDamage;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.backup.BackupPolicy;
import java.time.Instant;

/** Finds backups that have failed or are overdue, damaged repositories, and data without backups. */
final class BackupProblems {
    private BackupProblems() {}

    static void find(ClusterState state, Instant wallTime, Problems found) {
        for (BackupStatus status : state.backupStatuses()) {
            status.problem(wallTime).ifPresent(message -> add(status, message, found));
        }
    }

    static void findUncovered(ClusterState state, Problems found) {
        for (CoverageGap gap : BackupCoverage.warnings(state)) {
            found.add(new Problem(
                    ProblemKind.BACKUP_UNCOVERED,
                    gap.key(),
                    Problem.Severity.WARNING,
                    gap.name(),
                    gap.stack(),
                    gap.message(),
                    remedy(state, gap)));
        }
    }

    private static Remedy remedy(ClusterState state, CoverageGap gap) {
        String addLabel = "add the service label " + BackupPolicy.MOUNT_LABEL + gap.target() + "=" + BackupPolicy.OFF;
        boolean standalone = gap.stack().isEmpty();
        return switch (gap.reason()) {
            case EXCLUDED, DISPOSABLE, NOT_CREATED, NO_REPOSITORY, MISSING_SPEC -> Remedy.NONE;
            case NO_SCHEDULE ->
                Remedy.run(
                        "set the volume's x-backup to a schedule or to false, or run",
                        "backup",
                        "repository",
                        "update",
                        "--schedule",
                        "@daily",
                        BackupCoverage.writableRepository(state).orElseThrow());
            case HOST_PATH ->
                Remedy.of(
                        standalone
                                ? "back it up on the host, and " + addLabel
                                : "set the mount's x-backup to a schedule or to false");
            case SHARED_STORAGE, VARIABLE_NAME ->
                Remedy.of("back it up where it is stored, and "
                        + (standalone ? addLabel : "set the volume's x-backup to false"));

            // Adding a mount only to give it x-backup would replace the task, and delete the data.
            case TASK_STORAGE -> Remedy.of("copy the data to a named volume, or " + addLabel);
            case OLD_COPY -> Remedy.of("decide which copy to keep; see docs/reference/volumes.md");
        };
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
        String introduction = RepositoryDamage.isDamage(status) ? "repair it, then run" : "correct the cause, then run";
        if (status.subject().kind() == BackupStatus.Kind.CHECK) {
            return Remedy.run(introduction, "backup", "verify", "--repository", status.repository());
        }
        return status.subject().kind() == BackupStatus.Kind.PRUNE
                ? Remedy.run(introduction, "backup", "prune")
                : Remedy.run(introduction, "backup", "now", status.subject().name());
    }
}
