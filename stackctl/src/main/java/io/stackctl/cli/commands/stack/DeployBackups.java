package io.stackctl.cli.commands.stack;

import io.stackctl.backup.UpcomingRelease;
import io.stackctl.cli.client.BackupClient.BackupId;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.spec.backup.PolicyLabel;
import java.util.List;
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
            refuseIfManagerWouldSkipData(client, request.stack());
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

    /** A manager of version 1.0.0 saves only the volumes that services mount now. */
    private static void refuseIfManagerWouldSkipData(ClusterClient client, StackSpec stack)
            throws ClusterException, InterruptedException {
        List<String> names = new UpcomingRelease(stack.services(), List.of()).volumesToFind(ClusterState.EMPTY);
        if (names.isEmpty() || client.backups().describe().coverage().isPresent()) {
            return;
        }
        for (VolumeState volume : client.volumes().list(List.of(), false).volumes()) {
            if (names.contains(volume.name()) && volume.services().isEmpty()) {
                throw new ClusterException(
                        ClusterException.Reason.OTHER,
                        "the manager is too old to back up volume " + volume.name()
                                + ", which no service mounts now; upgrade the managers");
            }
        }
    }

    private static boolean hasMountPolicy(ServiceSpec service) {
        return BackupSettings.of(service).mounts().values().stream().anyMatch(PolicyLabel.Valid.class::isInstance);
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
            if (overview.coverage().isEmpty() && stack.services().stream().anyMatch(DeployBackups::hasMountPolicy)) {
                context.printNotice("WARNING: x-backup on a mount has no effect until the managers are upgraded");
            }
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
