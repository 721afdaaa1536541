package io.stackctl.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/**
 * The schedule and the last result of the backups of one {@link Subject}, such as a volume. The backups themselves are
 * listed only in the repository.
 *
 * @param repository empty if the subject has a schedule but the cluster has no repository for it
 * @param stack empty if the subject belongs to no stack
 * @param schedule the schedule from which {@code due} was computed; empty if the subject is backed up only on request
 * @param due when the next backup should begin, in wall-clock time; it does not advance until a backup succeeds
 * @param lastSuccess when the last successful backup began
 */
public record BackupStatus(
        String repository,
        Subject subject,
        String stack,
        String schedule,
        Optional<Instant> due,
        Optional<Instant> lastSuccess,
        Optional<Failure> failure) {
    /** A backup that has not completed this long after its due time is reported as overdue. */
    public static final Duration GRACE = Duration.ofHours(1);

    /** The kinds of scheduled work. */
    public enum Kind {
        VOLUME,
        DUMP,
        /** The cluster state and the stored images. */
        CLUSTER,
        /** The deletion of old backups. */
        PRUNE,
        /** The read-back of a part of the repository. Stored since log format 9. */
        CHECK;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What is backed up.
     *
     * @param name the name of the volume, or of the service that creates the dump; otherwise empty
     * @param copy identifies one of a volume's per-node copies: {@code SERVICE.SLOT} of a replica that uses it, the
     *     literal {@code only} for a sole copy that no replica uses, or else the node's ID
     */
    public record Subject(Kind kind, String name, String copy) {
        public static Subject of(Kind kind) {
            return new Subject(kind, "", "");
        }

        public String key() {
            return kind.text() + "/" + name + "/" + copy;
        }

        /** Describes the work for messages, such as {@code the backup of volume db}. */
        public String text() {
            return switch (kind) {
                case VOLUME -> "the backup of volume " + name;
                case DUMP -> "the dump of service " + name;
                case CLUSTER -> "the backup of the cluster state";
                case PRUNE -> "the deletion of old backups";
                case CHECK -> "the read-back of backups";
            };
        }
    }

    /** The last of {@code count} consecutive failures. */
    public record Failure(Instant at, int count, String error) {}

    public static String key(String repository, Subject subject) {
        return repository + "/" + subject.key();
    }

    /** Returns the key of this status in {@link ClusterState#backupStatuses}. */
    public String key() {
        return key(repository, subject);
    }

    /** Describes a backup that has failed or is overdue. */
    public Optional<String> problem(Instant now) {
        var work = subject.text() + (repository.isEmpty() ? "" : " in repository " + repository);
        return failure.map(last -> work + " failed: " + last.error())
                .or(() -> due.filter(at -> now.isAfter(at.plus(GRACE)))
                        .map(at -> work + " is overdue since " + at.truncatedTo(ChronoUnit.SECONDS)));
    }
}
