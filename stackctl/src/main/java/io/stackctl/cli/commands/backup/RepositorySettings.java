package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.spec.backup.BackupPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options for a repository's mode and default policy. A setting whose option is not given keeps its value. */
final class RepositorySettings {
    @Option(
            names = "--schedule",
            paramLabel = "CRON",
            description =
                    "Back up every volume without x-backup on this schedule, unless it is disposable; none removes the schedule")
    private Optional<String> schedule = Optional.empty();

    @Option(names = "--timezone", paramLabel = "ZONE", description = "Time zone of the schedule (default: UTC)")
    private Optional<String> timezone = Optional.empty();

    @Option(
            names = "--keep",
            paramLabel = "PERIOD=N,...",
            description =
                    "Backups to keep, for last, hourly, daily, weekly, monthly and yearly (default: hourly=24,daily=14,weekly=8)")
    private List<String> keep = new ArrayList<>();

    @Option(
            names = "--max-pause",
            paramLabel = "DURATION",
            description = "Longest pause of the containers that use a volume (default: 10s)")
    private Optional<Duration> maxPause = Optional.empty();

    @Option(
            names = "--fallback",
            paramLabel = "fail|live",
            description = "If no consistent copy can be made, fail or save the files while they change (default: fail)")
    private Optional<String> fallback = Optional.empty();

    @Option(names = "--append-only", description = "Never delete old backups")
    private boolean appendOnly;

    @Option(names = "--read-only", description = "Only list and restore backups")
    private boolean readOnly;

    @Option(names = "--read-write", description = "Add backups and delete old ones (the default for a new repository)")
    private boolean readWrite;

    Optional<BackupRepository.Mode> mode() throws CommandException {
        if (Stream.of(appendOnly, readOnly, readWrite).filter(isSet -> isSet).count() > 1) {
            throw CommandException.error("use only one of --append-only, --read-only and --read-write");
        }
        if (appendOnly) {
            return Optional.of(BackupRepository.Mode.APPEND_ONLY);
        }
        return readOnly
                ? Optional.of(BackupRepository.Mode.READ_ONLY)
                : Optional.of(BackupRepository.Mode.READ_WRITE).filter(_ -> readWrite);
    }

    boolean changesPolicy() {
        return schedule.isPresent() || hasOptionsThatNeedSchedule();
    }

    private boolean hasOptionsThatNeedSchedule() {
        return timezone.isPresent() || !keep.isEmpty() || maxPause.isPresent() || fallback.isPresent();
    }

    /** Applies the options to a policy in text form. */
    Optional<String> policy(Optional<String> current) throws CommandException {
        if (!List.of("fail", "live").contains(fallback.orElse("fail"))) {
            throw CommandException.error("--fallback must be fail or live");
        }
        if (schedule.map("none"::equals).orElse(current.isEmpty())) {
            if (hasOptionsThatNeedSchedule()) {
                throw CommandException.error("--timezone, --keep, --max-pause and --fallback need a --schedule");
            }
            return Optional.empty();
        }
        try {
            var base = BackupPolicy.parse(current.orElse("schedule=@daily"));
            return Optional.of(new BackupPolicy(
                            schedule.orElse(base.schedule()),
                            timezone.orElse(base.timezone()),
                            Optional.empty(),
                            keep.isEmpty() ? base.keep() : retention(),
                            maxPause.orElse(base.maxPause()),
                            fallback.map("live"::equals).orElse(base.liveFallback()),
                            "")
                    .text());
        } catch (IllegalArgumentException invalid) {
            throw CommandException.error("invalid backup schedule: " + invalid.getMessage());
        }
    }

    private SortedMap<BackupPolicy.Period, Integer> retention() throws CommandException {
        var counts = new TreeMap<BackupPolicy.Period, Integer>();
        for (var pair : String.join(",", keep).split(", *", -1)) {
            var period = Stream.of(BackupPolicy.Period.values())
                    .filter(candidate -> pair.matches(candidate.text() + "=[0-9]{1,9}"))
                    .findFirst()
                    .orElseThrow(() -> CommandException.error("invalid --keep \"" + pair
                            + "\": use PERIOD=N with last, hourly, daily, weekly, monthly or yearly"));
            counts.put(period, Integer.parseInt(pair.substring(pair.indexOf('=') + 1)));
        }
        return counts;
    }
}
