package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Failure;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Records that a repository has unreadable data. The record is a failed {@link Kind#CHECK} with no due time: reading
 * another part proves nothing, so only a check of the whole repository ends it.
 */
public final class RepositoryDamage {
    private static final int MAX_CAUSE_LENGTH = 250;
    private static final Subject CHECK = Subject.of(Kind.CHECK);

    private RepositoryDamage() {}

    public static boolean isDamage(BackupStatus status) {
        return status.subject().equals(CHECK)
                && status.failure().isPresent()
                && status.due().isEmpty();
    }

    public static Optional<Failure> of(ClusterState state, String repository) {
        return status(state, repository).filter(RepositoryDamage::isDamage).flatMap(BackupStatus::failure);
    }

    public static String message(String repository) {
        return "repository " + repository + " is damaged; see the repair in docs/reference/backups.md";
    }

    public static List<Change> record(ClusterState state, String repository, Instant now, String cause) {
        String summary = BackupSchedule.errorSummary(cause.substring(0, Math.min(cause.length(), MAX_CAUSE_LENGTH)));
        var failure = new Failure(now, 1, message(repository) + " (" + summary + ")");
        return put(
                state, repository, status(state, repository).flatMap(BackupStatus::lastSuccess), Optional.of(failure));
    }

    /**
     * Records a successful check of all data. Damage that was found after the check began remains. The state at that time
     * tells the two apart, because a wrong clock may have dated the damage.
     */
    public static List<Change> recordIntact(
            ClusterState state, String repository, Instant startedAt, ClusterState atStart) {
        Optional<Failure> damage = of(state, repository);
        if (damage.isPresent() && !damage.equals(of(atStart, repository))) {
            return List.of();
        }
        return put(state, repository, Optional.of(startedAt), Optional.empty());
    }

    /** Returns the status for display: a backup that precedes the discovery of damage is not known to be good. */
    public static BackupStatus appliedTo(ClusterState state, BackupStatus status) {
        Optional<Failure> damage = of(state, status.repository());
        if (damage.isEmpty()
                || status.failure().isPresent()
                || status.lastSuccess().filter(damage.get().at()::isAfter).isEmpty()) {
            return status;
        }
        // The cause is omitted, because it has the repository's location, which only admins may see.
        var failure = new Failure(damage.get().at(), 1, message(status.repository()));
        return new BackupStatus(
                status.repository(),
                status.subject(),
                status.stack(),
                status.schedule(),
                status.due(),
                status.lastSuccess(),
                Optional.of(failure));
    }

    private static Optional<BackupStatus> status(ClusterState state, String repository) {
        return state.backupStatuses().get(BackupStatus.key(repository, CHECK));
    }

    private static List<Change> put(
            ClusterState state, String repository, Optional<Instant> lastSuccess, Optional<Failure> failure) {
        if (!state.backupRepositories().contains(repository)) {
            return List.of();
        }
        return List.of(new Change.PutBackupStatus(
                new BackupStatus(repository, CHECK, "", "", Optional.empty(), lastSuccess, failure)));
    }
}
