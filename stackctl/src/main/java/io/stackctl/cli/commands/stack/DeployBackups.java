package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.BackupClient.BackupId;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.BackupSettings;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The part of a deploy that concerns backups. */
final class DeployBackups {
    private static final Pattern BACKUP_NOTE = Pattern.compile("\\(backup ([0-9a-f]{8,64})\\)$");

    private DeployBackups() {}

    /** The ID that {@link #backUp} put in the revision's message. Only for display, because users can write the same text. */
    static Optional<String> backupOf(StackRevision revision) {
        Matcher note = BACKUP_NOTE.matcher(revision.message());
        return note.find() ? Optional.of(note.group(1)) : Optional.empty();
    }

    /**
     * Backs up the stack's data, and returns the request with the backup's ID appended to its history message.
     */
    static Requests.Deploy backUp(ClusterClient client, Requests.Deploy request, VolumeClient.Progress progress)
            throws ClusterException, InterruptedException {
        try {
            var id = client.backups()
                    .createUnlessEmpty(request.stack(), progress)
                    .map(BackupId::value);
            progress.step(id.map(backupId -> "saved backup " + backupId).orElse("nothing to back up"));
            return id.map(backupId -> request.withMessage((request.message() + " (backup " + backupId + ")").strip()))
                    .orElse(request);
        } catch (ClusterException failure) {
            throw new ClusterException(
                    failure.reason(),
                    "nothing was deployed, because the backup failed: " + failure.getMessage()
                            + "\nTo deploy without a backup, for example to repair a database that is down, leave out --backup",
                    failure.details());
        }
    }

    static void warnOfMissingRepositories(CommandContext context, ClusterClient client, StackSpec stack)
            throws InterruptedException {
        var repositories = stack.services().stream()
                .flatMap(service -> BackupSettings.of(service).policies().stream())
                .map(BackupPolicy::repository)
                .distinct()
                .toList();
        if (repositories.isEmpty()) {
            return;
        }
        try {
            BackupOverview overview = client.backups().describe();
            var writable = overview.repositories().stream()
                    .filter(repository -> repository.mode() != BackupRepository.Mode.READ_ONLY)
                    .map(BackupRepository::name)
                    .toList();
            for (var name : repositories) {
                if (!name.map(writable::contains).orElse(!writable.isEmpty())) {
                    context.printNotice("WARNING: x-backup has no effect until the cluster has a writable repository"
                            + name.map(" named "::concat).orElse("")
                            + "; add one with: stackctl backup repository add");
                }
            }
        } catch (ClusterException failure) {
            context.printNotice("WARNING: x-backup may have no effect: " + failure.getMessage());
        }
    }
}
