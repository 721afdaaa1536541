package io.stackctl.cli.client.state;

import io.stackctl.backup.CoverageGap;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** What the cluster state records about backups. A manager of version 1.0.0 reports no {@code coverage}. */
public record BackupOverview(
        List<BackupRepository> repositories,
        List<BackupStatus> statuses,
        List<Restore> restores,
        Optional<Coverage> coverage) {
    public static final BackupOverview NONE = new BackupOverview(List.of(), List.of(), List.of(), Optional.empty());

    /** {@code hostnames}: of the nodes whose IDs name copies in the statuses. */
    public record Coverage(List<Gap> gaps, Map<String, String> hostnames) {
        public static final Coverage NONE = new Coverage(List.of(), Map.of());
    }

    /** Data that no scheduled backup saves. {@code reason} is a code, which may be one that only a later version knows. */
    public record Gap(
            String name, String stack, List<String> services, List<String> nodes, String reason, String explanation) {
        /** Whether the status is that of a manual backup of this data. */
        public boolean explains(BackupStatus status) {
            return reason.equals(CoverageGap.Reason.NO_SCHEDULE.code())
                    && status.subject().kind() == BackupStatus.Kind.VOLUME
                    && status.subject().name().equals(name);
        }
    }

    /**
     * An unfinished restore.
     *
     * @param node the host name of the node that the data was on
     * @param error empty while the restore makes progress
     * @param noBackup whether there is nothing to restore, so that the restore waits until an operator intervenes
     */
    public record Restore(String volume, String node, String error, boolean noBackup) {
        public boolean stalled() {
            return noBackup || !error.isEmpty();
        }

        public String text() {
            return "the restore of volume " + volume + " from node " + node
                    + (stalled()
                            ? " is waiting: " + (error.isEmpty() ? "it has no backup" : error)
                            : " is in progress");
        }
    }

    public Optional<BackupRepository> repository(String name) {
        return repositories.stream()
                .filter(repository -> repository.name().equals(name))
                .findFirst();
    }

    /**
     * Returns the time of the last successful backup of each volume that has a backup status, in any repository. If a
     * volume exists on several nodes, the oldest of their times is used, or empty if one of them was never backed up.
     */
    public Map<String, Optional<Instant>> lastSuccessByVolume() {
        var copies = new HashMap<BackupStatus.Subject, Optional<Instant>>();
        Comparator<Optional<Instant>> byTime = Comparator.comparing(time -> time.orElse(Instant.MIN));
        statuses.stream()
                .filter(status -> status.subject().kind() == BackupStatus.Kind.VOLUME)
                .forEach(status -> copies.merge(status.subject(), status.lastSuccess(), BinaryOperator.maxBy(byTime)));
        var volumes = new HashMap<String, Optional<Instant>>();
        copies.forEach((copy, time) -> volumes.merge(copy.name(), time, BinaryOperator.minBy(byTime)));
        return volumes;
    }

    /** Whether a copy without a recorded location, such as a global service's, has a backup status. */
    public boolean savesCopyOn(String volume, String nodeId) {
        var subject = new BackupStatus.Subject(BackupStatus.Kind.VOLUME, volume, nodeId);
        return statuses.stream().anyMatch(status -> status.subject().equals(subject));
    }
}
