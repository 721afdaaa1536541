package io.stackctl.backup;

import io.stackctl.cluster.BackupLines;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A restic snapshot that stackctl took. Its {@code KEY=VALUE} tags describe it completely, so a restore needs only the
 * repository. The tags persist in repositories, so their format must stay compatible.
 *
 * @param time the point in time that the snapshot captures
 * @param subjects a dump, the cluster state, or volumes that were saved at the same instant
 */
public record BackupSnapshot(String repository, String id, Instant time, List<Subject> subjects, List<String> tags) {
    /** The tag that every snapshot has, with the version of the tag format. */
    public static final String MARKER = "stackctl=1";

    /**
     * The keys of the tags that are added when the snapshot is taken. {@code TIME} is an ISO 8601 instant, {@code SIZE}
     * is in bytes, and {@code PAUSE} is in milliseconds.
     */
    public static final String TIME = "time";

    public static final String SIZE = "size";
    public static final String PAUSE = "pause";

    /** Marks a snapshot whose files were read while tasks could still write to them. */
    public static final String LIVE = "consistency=live";

    /**
     * The order in which one cluster and its ancestors began their backups, whatever the clocks showed. The result of
     * each backup raises the precedence, and so do a recovery and a restore of the cluster.
     */
    public static final Comparator<BackupSnapshot> OLDEST_FIRST = Comparator.comparingLong(BackupSnapshot::precedence)
            .thenComparing(BackupSnapshot::time)
            .thenComparing(BackupSnapshot::id);

    private static final String REVISION = "revision";
    private static final String PRECEDENCE = "precedence";
    private static final String STATE_SAVED = "state-saved";

    static final String MANUAL = "trigger=manual";
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern SUBJECT =
            Pattern.compile("(volume|dump)/([a-zA-Z0-9][\\w.-]{0,254})/([\\w.-]{0,300})");

    public BackupSnapshot {
        subjects = List.copyOf(subjects);
        tags = List.copyOf(tags);
    }

    /**
     * Returns empty for a snapshot of another program or version. Any client with write access to the repository can
     * set tags, so they are validated.
     */
    public static Optional<BackupSnapshot> read(String repository, String id, List<String> tags) {
        var subjects =
                values(tags, "subject").flatMap(key -> subject(key).stream()).toList();
        if (!tags.contains(MARKER)
                || !ID.matcher(id).matches()
                || subjects.stream().map(Subject::kind).distinct().count() != 1) {
            return Optional.empty();
        }
        try {
            return values(tags, TIME)
                    .filter(time -> time.matches("[0-9]{4}-.*"))
                    .findFirst()
                    .map(time -> new BackupSnapshot(repository, id, Instant.parse(time), subjects, tags));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Optional<Subject> subject(String key) {
        var match = SUBJECT.matcher(key);
        return match.matches()
                ? Optional.of(new Subject(
                        match.group(1).equals("dump") ? Kind.DUMP : Kind.VOLUME, match.group(2), match.group(3)))
                : Optional.of(Subject.of(Kind.CLUSTER))
                        .filter(cluster -> cluster.key().equals(key));
    }

    /**
     * Formats a tag. Restic splits tags at commas and trims them, so commas, whitespace and control characters in the
     * value are replaced with {@code ?}.
     */
    public static String tag(String key, Object value) {
        return key + "=" + tagValue(value.toString());
    }

    static String tagValue(String text) {
        return text.replaceAll("[,\\s\\p{Cntrl}]", "?");
    }

    public Kind kind() {
        return subjects.getFirst().kind();
    }

    public String shortId() {
        return id.substring(0, 8);
    }

    /** The ID that the snapshots of one {@code backup now} share. */
    public String backupId() {
        return value("backup");
    }

    public String clusterId() {
        return value("cluster");
    }

    /** The host name of the node that had the data. */
    public String hostname() {
        return value("node");
    }

    public String nodeId() {
        return value("node-id");
    }

    /**
     * Returns the stacks of the snapshot's services. The name is empty for a standalone service and for the cluster
     * state.
     */
    public List<String> stacks() {
        return values(tags, "stack").toList();
    }

    /** The services that mounted the volumes, or the one that made the dump. */
    public List<String> services() {
        return values(tags, "service").toList();
    }

    public boolean isFromCluster(ClusterState state) {
        return state.settings().id().map(Object::toString).orElse("").equals(clusterId());
    }

    /** The tags that place a new snapshot in the lines of its cluster and its volumes. */
    static List<String> lineTags(ClusterState state) {
        return List.of(
                tag("line", state.settings().backupLines().current().toEpochMilli()),
                tag(REVISION, state.revision().value()),
                tag(PRECEDENCE, state.precedence()));
    }

    /** Records when the cluster last saved its state to the repository, as a second opinion on a new snapshot's date. */
    public static List<String> clockTags(ClusterState state, String repository) {
        return state.backupStatuses()
                .get(BackupStatus.key(repository, Subject.of(Kind.CLUSTER)))
                .flatMap(BackupStatus::lastSuccess)
                .map(time -> List.of(tag(STATE_SAVED, time.toEpochMilli())))
                .orElse(List.of());
    }

    /** When the preceding backup of the cluster state began, by the leader's clock. */
    Optional<Instant> stateSavedAt() {
        long millis = number(STATE_SAVED);
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    /**
     * The {@link ClusterState#precedence} when the backup began. A snapshot without it has its revision instead, which is
     * the same until the cluster recovers from a loss of quorum, or else 0.
     */
    long precedence() {
        long precedence = number(PRECEDENCE);
        return precedence == 0 ? number(REVISION) : precedence;
    }

    boolean hasPrecedence() {
        return number(PRECEDENCE) != 0;
    }

    long revision() {
        return number(REVISION);
    }

    BackupSnapshot withPrecedence(long precedence) {
        return new BackupSnapshot(
                repository,
                id,
                time,
                subjects,
                Stream.concat(Stream.of(tag(PRECEDENCE, precedence)), tags.stream())
                        .toList());
    }

    /** Whether the snapshot was taken after this state of its cluster or of an ancestor. */
    boolean isLaterThan(ClusterState saved) {
        long ofState = hasPrecedence() ? saved.precedence() : saved.revision().value();
        boolean orderIsKnown = precedence() != 0 && precedence() != ofState;
        return orderIsKnown ? precedence() > ofState : time.isAfter(saved.at());
    }

    /** The cluster's line of backups. A snapshot without the tag belongs to {@link BackupLines#ORIGINAL}. */
    public Instant line() {
        return Instant.ofEpochMilli(number("line"));
    }

    /** The cluster and its line, as {@code --cluster} accepts them. */
    public String origin() {
        return clusterId() + "/" + (line().equals(BackupLines.ORIGINAL) ? "original" : line().toString());
    }

    /** Whether this very cluster took the snapshot, and not a copy or an ancestor with the same ID. */
    public boolean isInLineOf(ClusterState state) {
        return isFromCluster(state)
                && line().equals(state.settings().backupLines().current());
    }

    /** Whether the cluster took the snapshot, or inherited it when it was restored. */
    public boolean isInHistoryOf(ClusterState state) {
        return isFromCluster(state) && state.settings().backupLines().includes(line(), time);
    }

    /** Whether the subject's data was deleted or abandoned later, so that a volume of that name now has other data. */
    boolean predatesDeletion(ClusterState state, Subject subject) {
        return subject.kind() == Kind.VOLUME
                && isInHistoryOf(state)
                && state.settings().backupLines().deletions().stream()
                        .anyMatch(deletion -> deletion.covers(subject.name(), subject.copy())
                                && number(REVISION) <= deletion.revision());
    }

    /** Whether {@code target} names one of the snapshot's stacks, services or volumes. */
    public boolean matches(String target) {
        return stacks().contains(target)
                || services().contains(target)
                || subjects.stream().anyMatch(subject -> subject.name().equals(target));
    }

    /** The path of a volume that was a host directory. Tags can be forged, so never restore to this path. */
    public Optional<String> hostPath(String volume) {
        return values(tags, "host-path")
                .filter(value -> value.startsWith(volume + ":"))
                .map(value -> value.substring(volume.length() + 1))
                .findFirst();
    }

    public boolean manual() {
        return tags.contains(MANUAL);
    }

    public boolean live() {
        return tags.contains(LIVE);
    }

    /** The size of the data before compression and deduplication. */
    public long size() {
        return number(SIZE);
    }

    public Duration pause() {
        return Duration.ofMillis(number(PAUSE));
    }

    /** The name of the subject's file or directory in the root of a snapshot. */
    public static String path(Subject subject) {
        return switch (subject.kind()) {
            case VOLUME -> subject.name();
            case DUMP -> subject.name() + ".dump";
            case CLUSTER, PRUNE, CHECK -> "cluster-state.backup";
        };
    }

    private long number(String key) {
        String value = value(key);
        return NUMBER.matcher(value).matches() ? Long.parseLong(value) : 0;
    }

    private String value(String key) {
        // A loop, because sorting calls this for every comparison.
        String prefix = key + "=";
        for (String tag : tags) {
            if (tag.startsWith(prefix)) {
                return tag.substring(prefix.length());
            }
        }
        return "";
    }

    static Stream<String> values(List<String> tags, String key) {
        return tags.stream().filter(tag -> tag.startsWith(key + "=")).map(tag -> tag.substring(key.length() + 1));
    }
}
