package io.stackctl.backup;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Places the snapshots of an older leader, which have only a revision. After a recovery from a loss of quorum, the
 * precedence is far ahead of the revision, so they would count as older than every snapshot of a newer leader.
 */
public final class MissingPrecedence {
    private MissingPrecedence() {}

    /** Gives each such snapshot the lead of the last one before it, in its line, that records both numbers. */
    public static List<BackupSnapshot> inferredIn(List<BackupSnapshot> snapshots) {
        var aheadByOrigin = new TreeMap<String, NavigableMap<Long, BackupSnapshot>>();
        for (BackupSnapshot snapshot : snapshots) {
            if (lead(snapshot) > 0) {
                aheadByOrigin
                        .computeIfAbsent(snapshot.origin(), _ -> new TreeMap<>())
                        .put(snapshot.revision(), snapshot);
            }
        }
        return snapshots.stream()
                .map(snapshot -> snapshot.hasPrecedence() ? snapshot : inferred(snapshot, aheadByOrigin))
                .toList();
    }

    private static BackupSnapshot inferred(
            BackupSnapshot snapshot, Map<String, NavigableMap<Long, BackupSnapshot>> aheadByOrigin) {
        return Optional.ofNullable(aheadByOrigin.get(snapshot.origin()))
                .map(byRevision -> byRevision.floorEntry(snapshot.revision()))
                .map(Map.Entry::getValue)
                // A recovery can lose revisions, so a snapshot from before it may have a higher one too.
                .filter(earlier -> earlier.time().isBefore(snapshot.time()))
                .map(earlier -> snapshot.withPrecedence(snapshot.revision() + lead(earlier)))
                .orElse(snapshot);
    }

    private static long lead(BackupSnapshot snapshot) {
        return snapshot.precedence() - snapshot.revision();
    }
}
