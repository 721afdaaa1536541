package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import java.util.List;
import java.util.Optional;

/** Says which backups end when the cluster stops writing to a repository. */
final class RepositoryLoss {
    private static final int MAX_LISTED = 20;

    private RepositoryLoss() {}

    /** {@code before} is from before the repository was removed or made read-only. */
    static Optional<String> warning(BackupOverview before, String name) {
        List<String> writable = before.repositories().stream()
                .filter(repository -> repository.mode() != BackupRepository.Mode.READ_ONLY)
                .map(BackupRepository::name)
                .toList();
        if (writable.equals(List.of(name))) {
            return Optional.of(name + " was the last writable repository, so the cluster no longer backs up any volume,"
                    + " any dump or its own state. To resume, add one with `stackctl backup repository add`");
        }
        List<String> ended = before.statuses().stream()
                .filter(status -> status.repository().equals(name) && isScheduledData(status))
                .map(BackupStatus::subject)
                .filter(subject -> !isScheduledElsewhere(before, subject, name))
                .map(BackupStatus.Subject::text)
                .distinct()
                .toList();
        if (ended.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("no other repository has a schedule for "
                + String.join(", ", ended.stream().limit(MAX_LISTED).toList())
                + (ended.size() > MAX_LISTED ? " and " + (ended.size() - MAX_LISTED) + " more" : ""));
    }

    private static boolean isScheduledElsewhere(BackupOverview before, BackupStatus.Subject subject, String name) {
        return before.statuses().stream()
                .anyMatch(other ->
                        other.subject().equals(subject) && !other.repository().equals(name) && isScheduledData(other));
    }

    private static boolean isScheduledData(BackupStatus status) {
        return !status.schedule().isEmpty() && !status.subject().name().isEmpty();
    }
}
