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
                + " (" + age(Duration.between(snapshot.time(), now)) + " old, taken on " + snapshot.hostname() + " by "
                + (snapshot.isInHistoryOf(state) ? "this cluster" : "cluster " + snapshot.origin())
                + ", in " + snapshot.repository() + ")"
                + (snapshot.live() ? ", which was taken without a pause and may be inconsistent" : "");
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
