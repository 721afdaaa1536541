package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.backup.BackupPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides which snapshots of one repository to delete. The periods have the meaning of restic's {@code --keep-*}. */
public final class Retention {
    /**
     * The minimum time that a manual backup is kept. Otherwise, the next scheduled backup could make a backup that was
     * taken for a deploy expire.
     */
    private static final Duration MIN_MANUAL_RETENTION = Duration.ofDays(30);

    /** Snapshots carry the wall-clock time of their node, which may be somewhat ahead of the cluster time. */
    private static final Duration MAX_SNAPSHOT_LEAD = Duration.ofHours(1);

    private Retention() {}

    /**
     * Returns the snapshots to delete. A snapshot expires only if it is in the current line, and every volume or dump in it
     * can still be backed up and has a policy that no longer retains the snapshot.
     */
    public static List<BackupSnapshot> expired(
            ClusterState state, String repository, List<BackupSnapshot> snapshots, Instant wallTime) {
        List<BackupSnapshot> line = snapshots.stream()
                .filter(snapshot -> snapshot.isInLineOf(state))
                .sorted(BackupSnapshot.OLDEST_FIRST)
                .toList();
        Instant limit = followsWallClock(state, line, wallTime) ? wallTime : state.at();
        Instant latest = Collections.min(List.of(wallTime, limit.plus(MAX_SNAPSHOT_LEAD)));
        var clock = new ClockSteps(line, Collections.min(List.of(wallTime, limit)));
        var jobs = new TreeMap<String, BackupJob>();
        for (var job : BackupJob.all(state)) {
            if (job.repository().equals(repository) && job.source().obstacle().isEmpty()) {
                job.source().subjects().forEach(subject -> jobs.put(subject.key(), job));
            }
        }
        // Ignore snapshots dated in the future: they would count as the newest and make valid snapshots expire.
        var candidates = line.reversed().stream()
                .filter(snapshot -> !snapshot.time().isAfter(latest))
                .toList();
        var series = new TreeMap<String, List<BackupSnapshot>>();
        var kept = new TreeSet<String>();
        var lineStarts = new TreeMap<String, BackupSnapshot>();
        for (var snapshot : candidates) {
            for (var subject : snapshot.subjects()) {
                BackupSnapshot laterStart = lineStarts.get(subject.key());
                if (laterStart != null) {
                    // The start stays too, because it may be the only record of where the lines divide.
                    kept.addAll(List.of(snapshot.id(), laterStart.id()));
                } else if (snapshot.predatesDeletion(state, subject)) {
                    kept.add(snapshot.id());
                } else {
                    if (snapshot.tags().contains(VolumeLines.startTag(subject))) {
                        lineStarts.put(subject.key(), snapshot);
                    }
                    series.computeIfAbsent(subject.key(), _ -> new ArrayList<>())
                            .add(snapshot);
                }
            }
        }
        series.forEach((subject, newestFirst) -> Optional.ofNullable(jobs.get(subject))
                .map(job -> kept(newestFirst, job, clock))
                .orElse(newestFirst)
                .forEach(snapshot -> kept.add(snapshot.id())));
        clock.witnesses(MIN_MANUAL_RETENTION).forEach(snapshot -> kept.add(snapshot.id()));
        state.volumes().forEach(volume -> volume.restores().forEach(restore -> kept.add(restore.snapshot())));
        // The policy of a service without a spec may retain more than those of the volume's other services.
        List<String> unknownServices =
                BackupSources.servicesWithoutSpec(state).map(Service::name).toList();
        return candidates.stream()
                .filter(snapshot -> Collections.disjoint(snapshot.services(), unknownServices))
                .filter(snapshot -> !kept.contains(snapshot.id())
                        && (!snapshot.manual() || clock.hasAge(snapshot, MIN_MANUAL_RETENTION)))
                .toList();
    }

    /**
     * The cluster time does not follow a wall clock that jumps ahead, so a backup must normally be old by both clocks.
     * But the jump may have been a correction, after which the cluster time stays behind for the leader's whole term. A
     * large jump is therefore left to {@link ClockSteps}, if the repository has the snapshots that show it.
     */
    private static boolean followsWallClock(ClusterState state, List<BackupSnapshot> line, Instant wallTime) {
        return wallTime.isAfter(state.at().plus(ClockSteps.MIN_STEP))
                && line.stream().anyMatch(snapshot -> snapshot.kind() == Kind.CLUSTER);
    }

    private static List<BackupSnapshot> kept(List<BackupSnapshot> newestFirst, BackupJob job, ClockSteps clock) {
        List<BackupPolicy> policies = job.policies();
        if (policies.isEmpty()) {
            return newestFirst;
        }
        var kept = new ArrayList<>(RetentionGrace.kept(newestFirst, job.source(), clock));
        newestFirst.stream().filter(snapshot -> !snapshot.live()).findFirst().ifPresent(kept::add);
        for (var policy : policies) {
            ZoneId zone = ZoneId.of(policy.timezone());
            policy.keep()
                    .forEach((period, count) -> kept.addAll(newestOfPeriods(newestFirst, period, count, zone, clock)));
        }
        return kept;
    }

    /**
     * Returns the newest snapshot of each of the last periods. Dates on either side of a jump of the clock cannot be
     * compared, so a jump always ends a period. It may split a real one in two, so it also adds one to the count.
     */
    private static List<BackupSnapshot> newestOfPeriods(
            List<BackupSnapshot> newestFirst, BackupPolicy.Period period, int count, ZoneId zone, ClockSteps clock) {
        var kept = new ArrayList<BackupSnapshot>();
        var periods = new TreeSet<String>();
        int remaining = count;
        for (int index = 0; index < newestFirst.size() && remaining > 0; index++) {
            BackupSnapshot snapshot = newestFirst.get(index);
            boolean followedByJump = index > 0 && clock.jumpedBetween(snapshot, newestFirst.get(index - 1));
            if (followedByJump && period != BackupPolicy.Period.LAST) {
                periods.clear();
                periods.add(period(snapshot, period, zone));
                kept.add(snapshot);
            } else if (periods.add(period(snapshot, period, zone))) {
                kept.add(snapshot);
                remaining--;
            }
        }
        return kept;
    }

    private static String period(BackupSnapshot snapshot, BackupPolicy.Period period, ZoneId zone) {
        var time = snapshot.time().atZone(zone);
        return switch (period) {
            case LAST -> snapshot.id();
            case HOURLY -> time.truncatedTo(ChronoUnit.HOURS).toString();
            case DAILY -> time.toLocalDate().toString();
            case WEEKLY -> time.get(IsoFields.WEEK_BASED_YEAR) + "-" + time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case MONTHLY -> YearMonth.from(time).toString();
            case YEARLY -> Integer.toString(time.getYear());
        };
    }
}
