package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.BackupClient.BackupId;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.BackupSettings;

/** The part of a deploy that concerns backups. */
final class DeployBackups {
    private DeployBackups() {}

    /**
     * Backs up the stack as it runs now, and returns the request with the backup's ID appended to its history message.
     */
    static Requests.Deploy backUp(ClusterClient client, Requests.Deploy request, VolumeClient.Progress progress)
            throws ClusterException, InterruptedException {
        try {
            var id = client.backups()
                    .createUnlessEmpty(request.stack().name(), progress)
                    .map(BackupId::value);
            progress.step(id.map(backupId -> "saved backup " + backupId).orElse("nothing to back up"));
            return id.map(backupId -> request.withMessage((request.message() + " (backup " + backupId + ")").strip()))
                    .orElse(request);
        } catch (ClusterException failure) {
            throw new ClusterException(
                    failure.reason(),
                    "nothing was deployed, because the backup failed: " + failure.getMessage(),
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
            var writable = client.backups().describe().repositories().stream()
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
