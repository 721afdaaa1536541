package io.stackctl.spec.backup;

import io.stackctl.spec.CronExpression;
import io.stackctl.spec.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * When and how to back up a volume, or the output of a service's dump command. The policy is stored in a service label,
 * so that changing it replaces no task. The label has the form {@code schedule=@hourly; keep-hourly=24; max-pause=10s;
 * command=pg_dump app}.
 *
 * @param schedule a cron expression
 * @param repository empty for every writable repository
 * @param keep how many backups of each period are kept; never empty
 * @param liveFallback whether to back up the live files, which may be changing, if no consistent copy can be made
 * @param command the shell command that writes a dump; empty for a volume
 */
public record BackupPolicy(
        String schedule,
        String timezone,
        Optional<String> repository,
        SortedMap<Period, Integer> keep,
        Duration maxPause,
        boolean liveFallback,
        String command) {
    /** The service label that holds the backup policy for the service's dump command. */
    public static final String DUMP_LABEL = "io.stackctl.backup";

    /**
     * The prefix of the service label with a volume's policy. It is followed by the volume's name as written in the
     * mount.
     */
    public static final String VOLUME_LABEL = "io.stackctl.backup-volume.";

    /** The prefix of the service label with the policy of one mount. It is followed by the path in the container. */
    public static final String MOUNT_LABEL = "io.stackctl.backup-mount.";

    /** The value of a volume's label that excludes it from all backups. */
    public static final String OFF = "off";

    public static final Duration DEFAULT_MAX_PAUSE = Duration.ofSeconds(10);
    public static final Duration MAX_PAUSE_LIMIT = Duration.ofMinutes(5);
    private static final int MAX_KEEP = 1000;
    private static final Pattern REPOSITORY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,39}");
    private static final Pattern PAUSE = Pattern.compile("([0-9]{1,9})(ms|s)");

    /** The units of retention. */
    public enum Period {
        LAST,
        HOURLY,
        DAILY,
        WEEKLY,
        MONTHLY,
        YEARLY;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Fills in the default retention if {@code keep} is empty.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public BackupPolicy {
        schedule = schedule.strip();
        var _ = CronExpression.parse(schedule);
        try {
            var _ = ZoneId.of(timezone);
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    "unknown time zone " + timezone + "; use one such as Europe/Berlin", unknown);
        }
        repository.ifPresent(BackupPolicy::checkRepositoryName);
        if (keep.values().stream().anyMatch(count -> count < 1 || count > MAX_KEEP)) {
            throw new IllegalArgumentException("the number of backups to keep must be from 1 to " + MAX_KEEP);
        }
        if (maxPause.compareTo(MAX_PAUSE_LIMIT) > 0 || maxPause.toMillis() < 1) {
            throw new IllegalArgumentException("max-pause must be from 1ms to " + MAX_PAUSE_LIMIT.toMinutes() + "m");
        }
        var counts = new TreeMap<>(keep);
        if (counts.isEmpty()) {
            counts.put(Period.HOURLY, 24);
            counts.put(Period.DAILY, 14);
            counts.put(Period.WEEKLY, 8);
        }
        keep = Collections.unmodifiableSortedMap(counts);
    }

    /**
     * Throws if the name is invalid. The error does not quote the name, which may be a URL with a password that was
     * entered by mistake.
     */
    public static void checkRepositoryName(String name) {
        if (!REPOSITORY.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "invalid repository name: use up to 40 letters, digits, _, . and -, starting with a letter or digit");
        }
    }

    /**
     * Reads the text form. The command comes last, and may contain semicolons.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static BackupPolicy parse(String text) {
        var parts = text.split("; ?command=", 2);
        var options = new TreeMap<String, String>();
        for (var option : parts[0].split(";", -1)) {
            var pair = option.strip().split("=", 2);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("expected unique KEY=VALUE options, separated by semicolons");
            }
        }
        Function<String, Optional<String>> take = key -> Optional.ofNullable(options.remove(key));
        var keep = new TreeMap<Period, Integer>();
        for (var period : Period.values()) {
            take.apply("keep-" + period.text())
                    .ifPresent(count -> keep.put(period, count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0));
        }
        var policy = new BackupPolicy(
                take.apply("schedule").orElseThrow(() -> new IllegalArgumentException("a schedule is required")),
                take.apply("timezone").orElse(Schedule.DEFAULT_ZONE),
                take.apply("repository"),
                keep,
                take.apply("max-pause").map(BackupPolicy::parsePause).orElse(DEFAULT_MAX_PAUSE),
                options.remove("fallback", "live"),
                parts.length == 2 ? parts[1] : "");
        if (!options.isEmpty()) {
            throw new IllegalArgumentException("unknown option " + options.firstEntry());
        }
        return policy;
    }

    private static Duration parsePause(String text) {
        var match = PAUSE.matcher(text);
        if (!match.matches()) {
            throw new IllegalArgumentException("max-pause must be a duration such as 10s or 500ms");
        }
        return Duration.ofMillis(
                Long.parseLong(match.group(1)) * (match.group(2).equals("s") ? 1000 : 1));
    }

    /** The form that {@link #parse} reads. */
    public String text() {
        var options = new ArrayList<>(List.of("schedule=" + schedule));
        if (!timezone.equals(Schedule.DEFAULT_ZONE)) {
            options.add("timezone=" + timezone);
        }
        repository.ifPresent(name -> options.add("repository=" + name));
        keep.forEach((period, count) -> options.add("keep-" + period.text() + "=" + count));
        if (!maxPause.equals(DEFAULT_MAX_PAUSE)) {
            options.add("max-pause="
                    + (maxPause.toMillisPart() == 0 ? maxPause.toSeconds() + "s" : maxPause.toMillis() + "ms"));
        }
        if (liveFallback) {
            options.add("fallback=live");
        }
        if (!command.isEmpty()) {
            options.add("command=" + command);
        }
        return String.join("; ", options);
    }

    /** The first scheduled time after the given one. */
    public Optional<Instant> next(Instant after) {
        return CronExpression.parse(schedule).next(after, ZoneId.of(timezone));
    }
}
