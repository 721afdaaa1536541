package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.volume.VolumeUsers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides which snapshots a command means, in repositories that several clusters or copies of a cluster write. */
public final class SnapshotChoice {
    /** A restored cluster was a drill if an older line has backups that are this much later than its last one. */
    private static final Duration DRILL_MARGIN = Duration.ofDays(1);

    private static final int MAX_LISTED_ORIGINS = 10;

    private SnapshotChoice() {}

    /** The snapshots of a stack, volume or service. A renamed service is found by the volumes that it mounts now. */
    public static List<BackupSnapshot> ofTarget(ClusterState state, List<BackupSnapshot> snapshots, String target) {
        var named = snapshots.stream()
                .filter(snapshot -> target.isEmpty() || snapshot.matches(target))
                .toList();
        if (named.stream().anyMatch(snapshot -> snapshot.kind() == Kind.VOLUME)) {
            return named;
        }
        var users = VolumeUsers.of(state);
        Predicate<Subject> mounted = subject ->
                subject.kind() == Kind.VOLUME && users.names(subject.name()).contains(target);
        return snapshots.stream()
                .filter(snapshot -> target.isEmpty()
                        || snapshot.matches(target)
                        || snapshot.subjects().stream().anyMatch(mounted))
                .toList();
    }

    /**
     * Returns which snapshots a running cluster may use. Several cluster IDs are ambiguous even if one is its own,
     * because a new cluster may have saved an empty volume of the same name.
     *
     * @param candidates the target's snapshots; at least one
     * @param explicit whether the user named a backup or a line
     */
    public static Predicate<BackupSnapshot> forCluster(
            ClusterState state, List<BackupSnapshot> candidates, boolean explicit) throws RestoreRefusal {
        requireOneClusterId(state, candidates);
        if (candidates.stream().anyMatch(snapshot -> snapshot.isInHistoryOf(state)) && !explicit) {
            return snapshot -> snapshot.isInHistoryOf(state);
        }
        if (candidates.getFirst().isFromCluster(state) && !explicit) {
            throw refusal("only other copies of this cluster have such backups", state, candidates);
        }
        String origin = newestOfSurvivingLine(state, candidates, candidates).origin();
        return snapshot -> snapshot.origin().equals(origin);
    }

    /**
     * Returns the cluster state to restore.
     *
     * @param candidates the cluster states that match the user's options; at least one
     * @param all every snapshot in the repository, which shows how long each line continued
     */
    public static BackupSnapshot forRecovery(List<BackupSnapshot> candidates, List<BackupSnapshot> all)
            throws RestoreRefusal {
        requireOneClusterId(ClusterState.EMPTY, candidates);
        return newestOfSurvivingLine(ClusterState.EMPTY, candidates, all);
    }

    /**
     * Refuses a restored copy that has not outlived its predecessor for long. A repository looks the same after a
     * recovery as after a drill during which production failed.
     *
     * @param chosen the result of {@link #forRecovery} for the other arguments
     */
    public static void requireEstablishedLine(
            BackupSnapshot chosen, List<BackupSnapshot> candidates, List<BackupSnapshot> all) throws RestoreRefusal {
        Instant established = chosen.line().plus(DRILL_MARGIN);
        boolean hasPredecessor =
                candidates.stream().anyMatch(other -> other.line().isBefore(chosen.line()));
        boolean isEstablished = all.stream()
                .anyMatch(other ->
                        other.origin().equals(chosen.origin()) && other.time().isAfter(established));
        if (hasPredecessor && !isEstablished) {
            throw refusal(
                    "the newest backups are from a restored copy of the cluster that ran for less than a day, which may have been a drill",
                    ClusterState.EMPTY,
                    candidates);
        }
    }

    /**
     * Refuses a choice between lines that may rest on a wrong date. Only dates show which copy of a cluster outlived
     * the other.
     *
     * @param chosen the result of {@link #forRecovery} for the other arguments
     */
    public static void requireComparableLines(
            BackupSnapshot chosen, List<BackupSnapshot> candidates, List<BackupSnapshot> all, Instant now)
            throws RestoreRefusal {
        SortedMap<String, BackupSnapshot> ends = newestByOrigin(all);
        ends.keySet().retainAll(newestByOrigin(candidates).keySet());
        boolean hasDoubtfulEnd = ends.values().stream()
                .anyMatch(end -> SnapshotDates.isInFuture(end, now) || SnapshotDates.isBackdated(end));
        boolean rejectsBackdatedCopy = candidates.stream()
                .anyMatch(other -> other.precedence() > chosen.precedence() && SnapshotDates.isBackdated(other));
        if (ends.size() > 1 && (hasDoubtfulEnd || rejectsBackdatedCopy)) {
            throw refusal(
                    "the backups are from several copies of the cluster, and their dates cannot be trusted because a clock is or was wrong",
                    ClusterState.EMPTY,
                    candidates);
        }
    }

    private static void requireOneClusterId(ClusterState state, List<BackupSnapshot> candidates) throws RestoreRefusal {
        if (candidates.stream().map(BackupSnapshot::clusterId).distinct().count() > 1) {
            throw refusal("the backups are from several clusters", state, candidates);
        }
    }

    private static BackupSnapshot newestOfSurvivingLine(
            ClusterState state, List<BackupSnapshot> candidates, List<BackupSnapshot> all) throws RestoreRefusal {
        SortedMap<String, BackupSnapshot> newest = newestByOrigin(candidates);
        SortedMap<String, BackupSnapshot> ends = newestByOrigin(all);
        ends.keySet().retainAll(newest.keySet());
        for (BackupSnapshot end : ends.values()) {
            if (ends.values().stream().anyMatch(other -> supersedes(other, end))) {
                newest.remove(end.origin());
            }
        }
        if (newest.size() != 1) {
            throw refusal(
                    "the backups are from several copies of the cluster that ran at the same time", state, candidates);
        }
        return newest.firstEntry().getValue();
    }

    /** Given the last snapshots of two lines: whether the first line replaced the second, or outlived it as a drill. */
    private static boolean supersedes(BackupSnapshot first, BackupSnapshot second) {
        return first.line().isAfter(second.line())
                ? !second.time().isAfter(first.line())
                : first.time().isAfter(second.time().plus(DRILL_MARGIN));
    }

    private static SortedMap<String, BackupSnapshot> newestByOrigin(List<BackupSnapshot> snapshots) {
        var newest = new TreeMap<String, BackupSnapshot>();
        snapshots.forEach(snapshot ->
                newest.merge(snapshot.origin(), snapshot, BinaryOperator.maxBy(BackupSnapshot.OLDEST_FIRST)));
        return newest;
    }

    private static RestoreRefusal refusal(String problem, ClusterState state, List<BackupSnapshot> candidates) {
        return new RestoreRefusal(problem + "; select one with --cluster: "
                + newestByOrigin(candidates).values().stream()
                        .sorted(Comparator.comparing(BackupSnapshot::time).reversed())
                        .limit(MAX_LISTED_ORIGINS)
                        .map(last -> last.origin() + " (" + (last.isInHistoryOf(state) ? "this cluster, " : "")
                                + "until " + last.time().truncatedTo(ChronoUnit.SECONDS) + ")")
                        .collect(Collectors.joining(", ")));
    }
}
