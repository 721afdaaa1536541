package io.stackctl.cluster;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The points at which new lines of backups began. A line is a series of backups of the same data: a restored cluster
 * keeps its ID and a recreated volume keeps its name, so neither identifies one.
 *
 * @param forks the restores from which this cluster descends, oldest first
 * @param deletions the latest deletion of each volume copy, oldest first
 */
public record BackupLines(List<Fork> forks, List<Deletion> deletions) {
    public static final BackupLines NONE = new BackupLines(List.of(), List.of());

    /** A cluster's line is identified by the time of its restore, or by this value if it was never restored. */
    public static final Instant ORIGINAL = Instant.EPOCH;

    /** A cluster restore, which began {@code line} and inherited the earlier backups up to {@code inheritsUntil}. */
    public record Fork(Instant line, Instant inheritsUntil) {}

    /**
     * Data that was deleted or abandoned.
     *
     * @param copy the copy's name in backups; empty for all copies
     * @param revision the last revision of the cluster state at which the data existed
     */
    public record Deletion(String volume, String copy, long revision) {
        public boolean covers(String otherVolume, String otherCopy) {
            return volume.equals(otherVolume) && (copy.isEmpty() || copy.equals(otherCopy));
        }
    }

    public BackupLines {
        forks = List.copyOf(forks);
        deletions = List.copyOf(deletions);
    }

    /** The line to which this cluster adds its backups. */
    public Instant current() {
        return forks.isEmpty() ? ORIGINAL : forks.getLast().line();
    }

    /** Whether a backup is from this cluster's line, or from an ancestor before this cluster diverged from it. */
    public boolean includes(Instant line, Instant takenAt) {
        Instant parent = ORIGINAL;
        for (Fork fork : forks) {
            if (parent.equals(line)) {
                return !takenAt.isAfter(fork.inheritsUntil());
            }
            parent = fork.line();
        }
        return parent.equals(line);
    }

    /** Begins the line of a cluster that is restored now, from backups that are no later than {@code until}. */
    public BackupLines forked(Instant now, Instant until) {
        var extended = new ArrayList<>(forks);
        extended.add(new Fork(now.truncatedTo(ChronoUnit.MILLIS), until));
        return new BackupLines(extended, deletions);
    }
}
