package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Describes the backup that a restore uses. */
public final class RestoreText {
    private RestoreText() {}

    /** The backup's ID, age and origin. */
    public static String source(ClusterState state, BackupSnapshot snapshot, Instant now) {
        return "backup " + snapshot.backupId() + " of " + snapshot.time().truncatedTo(ChronoUnit.SECONDS)
                + " ("
                + (SnapshotDates.isInFuture(snapshot, now)
                        ? "dated in the future"
                        : age(Duration.between(snapshot.time(), now)) + " old")
                + ", taken on " + snapshot.hostname() + " by "
                + (snapshot.isInHistoryOf(state) ? "this cluster" : "cluster " + snapshot.origin())
                + ", in " + snapshot.repository() + ")"
                + (snapshot.live() ? ", which was taken without a pause and may be inconsistent" : "");
    }

    /** Explains why a recovery did not use the other line. A repository cannot tell a successor from a drill. */
    public static String lineChoice(BackupSnapshot chosen, BackupSnapshot other) {
        if (!chosen.line().isAfter(other.line())) {
            return "restoring " + chosen.origin() + "; the repository also has backups of " + other.origin()
                    + ", which ended earlier and can be selected with --cluster";
        }
        return "restoring " + chosen.origin() + ", a copy of the cluster that was itself restored at "
                + chosen.line().truncatedTo(ChronoUnit.SECONDS)
                + ". If that was a drill, this is the drill's data, not production's: run"
                + " `stackctl swarm leave --force` here, and restore again with --cluster " + other.origin();
    }

    private static String age(Duration age) {
        if (age.toDays() > 0) {
            return age.toDays() + "d" + age.toHoursPart() + "h";
        }
        if (age.toHours() > 0) {
            return age.toHours() + "h" + age.toMinutesPart() + "m";
        }
        return age.toMinutes() > 0 ? age.toMinutes() + "m" : Math.max(0, age.toSeconds()) + "s";
    }
}
