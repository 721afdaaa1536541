package io.stackctl.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reconciles the dates of snapshots with the order in which they were taken. */
public final class SnapshotDates {
    /** Clocks that differ by less are not reported. */
    private static final Duration MAX_SKEW = Duration.ofMinutes(5);

    private SnapshotDates() {}

    /** Sorts the snapshots of any number of clusters. Each line is in its true order, and dates interleave the lines. */
    public static List<BackupSnapshot> oldestFirst(List<BackupSnapshot> snapshots) {
        var earliestLater = new TreeMap<String, Instant>();
        var placed = new ArrayList<Map.Entry<Instant, BackupSnapshot>>();
        for (BackupSnapshot snapshot : sorted(snapshots).reversed()) {
            Instant date = earliestLater.merge(
                    snapshot.origin(), snapshot.time(), (first, second) -> first.isBefore(second) ? first : second);
            placed.add(Map.entry(date, snapshot));
        }
        return placed.reversed().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /**
     * Returns the snapshots up to a point in time. One that follows a snapshot from after that time may only seem early
     * enough, so it is left out if its date is also before that of an earlier one.
     */
    public static List<BackupSnapshot> upTo(List<BackupSnapshot> snapshots, Predicate<Instant> isEarlyEnough) {
        var passed = new TreeSet<String>();
        var latest = new TreeMap<String, Instant>();
        var selected = new ArrayList<BackupSnapshot>();
        for (BackupSnapshot snapshot : sorted(snapshots)) {
            String series = snapshot.repository() + " " + snapshot.origin() + " " + snapshot.subjects();
            if (!isEarlyEnough.test(snapshot.time())) {
                passed.add(series);
                continue;
            }
            if (snapshot.time().isAfter(latest.getOrDefault(series, Instant.MIN))) {
                latest.put(series, snapshot.time());
            } else if (passed.contains(series)) {
                continue;
            }
            selected.add(snapshot);
        }
        return selected;
    }

    /** Warns about the first of the chosen snapshots whose date, or that of another one of the same data, is wrong. */
    public static Optional<String> warning(List<BackupSnapshot> chosen, List<BackupSnapshot> all, Instant now) {
        return chosen.stream()
                .flatMap(snapshot -> contradiction(snapshot, all, now).stream())
                .findFirst()
                .map(
                        reason ->
                                "the dates of the backups cannot be trusted, because a clock is or was wrong: " + reason
                                        + ". Check the choice with `stackctl backup ls`, which lists backups in the order in which they were taken");
    }

    private static Optional<String> contradiction(BackupSnapshot chosen, List<BackupSnapshot> all, Instant now) {
        if (isInFuture(chosen, now)) {
            return Optional.of(describe(chosen) + " is dated in the future");
        }
        for (BackupSnapshot other : all) {
            if (!isOfSameSeries(chosen, other)) {
                continue;
            }
            boolean isLater = BackupSnapshot.OLDEST_FIRST.compare(other, chosen) > 0;
            BackupSnapshot first = isLater ? chosen : other;
            BackupSnapshot second = isLater ? other : chosen;
            if (isClearlyAfter(first.time(), second.time())) {
                return Optional.of(describe(second) + " was taken after " + describe(first));
            }
            if (isInFuture(other, now)) {
                return Optional.of(describe(other) + " is dated in the future");
            }
        }
        return isBackdated(chosen)
                ? Optional.of(describe(chosen) + " was taken after the cluster state was saved at "
                        + chosen.stateSavedAt().orElseThrow().truncatedTo(ChronoUnit.SECONDS))
                : Optional.empty();
    }

    /** Backups to different repositories can overtake each other, so their dates say nothing about a clock. */
    private static boolean isOfSameSeries(BackupSnapshot first, BackupSnapshot second) {
        return first.repository().equals(second.repository())
                && !Collections.disjoint(first.subjects(), second.subjects())
                && first.origin().equals(second.origin());
    }

    public static boolean isInFuture(BackupSnapshot snapshot, Instant now) {
        return isClearlyAfter(snapshot.time(), now);
    }

    /** Whether the snapshot is dated before a backup of the cluster state that preceded it. */
    static boolean isBackdated(BackupSnapshot snapshot) {
        return snapshot.stateSavedAt()
                .filter(saved -> isClearlyAfter(saved, snapshot.time()))
                .isPresent();
    }

    /** Whether the first time is later by more than working clocks differ. */
    public static boolean isClearlyAfter(Instant first, Instant second) {
        return first.isAfter(second.plus(MAX_SKEW));
    }

    private static String describe(BackupSnapshot snapshot) {
        return "snapshot " + snapshot.shortId() + " of " + snapshot.time().truncatedTo(ChronoUnit.SECONDS);
    }

    private static List<BackupSnapshot> sorted(List<BackupSnapshot> snapshots) {
        return snapshots.stream().sorted(BackupSnapshot.OLDEST_FIRST).toList();
    }
}
