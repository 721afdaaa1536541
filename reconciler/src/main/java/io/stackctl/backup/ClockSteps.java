package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Measures the age of backups without the jumps of the leaders' clocks. The cluster state is saved hourly, and each of
 * those snapshots records the date of the one before, so a jump shows in the repository. A long interruption of the
 * backups looks the same, and does not count as age either.
 */
final class ClockSteps {
    /** Smaller differences are taken for delays of the hourly backup. */
    static final Duration MIN_STEP = Duration.ofDays(1);

    /** A jump, and the first snapshot of the cluster state after it. The size is negative if the clock was set back. */
    private record Step(BackupSnapshot witness, Duration size) {}

    private final List<Step> steps = new ArrayList<>();
    private final Instant now;

    /** A jump since the last backup of the cluster state, which no snapshot records yet. */
    private final Duration unrecorded;

    /** {@code oldestFirst} has the snapshots of one line in one repository. */
    ClockSteps(List<BackupSnapshot> oldestFirst, Instant now) {
        this.now = now;
        var counted = new TreeSet<Instant>();
        Instant last = now;
        for (BackupSnapshot snapshot : oldestFirst) {
            if (snapshot.kind() != Kind.CLUSTER) {
                continue;
            }
            last = snapshot.time();
            // An attempt that fails after saving its snapshot leaves the date of the last success unchanged.
            Optional<Instant> previous = snapshot.stateSavedAt().filter(counted::add);
            previous.map(time -> Duration.between(time, snapshot.time()))
                    .filter(ClockSteps::isStep)
                    .ifPresent(size -> steps.add(new Step(snapshot, size)));
        }
        Duration sinceLast = Duration.between(last, now);
        unrecorded = isStep(sinceLast) ? sinceLast : Duration.ZERO;
    }

    private static boolean isStep(Duration difference) {
        return difference.abs().compareTo(MIN_STEP) > 0;
    }

    /** Whether the clock of the leader, or the one that dated the snapshots, jumped between them. */
    boolean jumpedBetween(BackupSnapshot earlier, BackupSnapshot later) {
        return earlier.time().isAfter(later.time())
                || isStep(leadOverLeader(earlier).minus(leadOverLeader(later)))
                || stepsAfter(earlier).size() > stepsAfter(later).size();
    }

    private static Duration leadOverLeader(BackupSnapshot snapshot) {
        return Duration.between(snapshot.stateSavedAt().orElse(snapshot.time()), snapshot.time());
    }

    /** Whether the snapshot has this age both by its date and without the jumps since. */
    boolean hasAge(BackupSnapshot snapshot, Duration age) {
        if (snapshot.time().plus(age).isAfter(now)) {
            return false;
        }
        Instant date = snapshot.stateSavedAt().filter(snapshot.time()::isBefore).orElse(snapshot.time());
        return hasSteadyAge(snapshot, date, age)
                || stepsAfter(snapshot).stream().anyMatch(step -> hasSteadyAge(step, age));
    }

    /** The snapshots that are needed to measure ages up to this one. A jump must not outlast its correction. */
    List<BackupSnapshot> witnesses(Duration age) {
        return steps.stream()
                .dropWhile(step -> hasSteadyAge(step, age)
                        && !step.witness().time().plus(age).isAfter(now))
                .map(Step::witness)
                .toList();
    }

    private boolean hasSteadyAge(Step step, Duration age) {
        return hasSteadyAge(step.witness(), step.witness().time(), age);
    }

    private boolean hasSteadyAge(BackupSnapshot snapshot, Instant date, Duration age) {
        Duration jumps = stepsAfter(snapshot).stream().map(Step::size).reduce(unrecorded, Duration::plus);
        return Duration.between(date, now).minus(jumps).compareTo(age) >= 0;
    }

    private List<Step> stepsAfter(BackupSnapshot snapshot) {
        return steps.stream()
                .filter(step -> BackupSnapshot.OLDEST_FIRST.compare(step.witness(), snapshot) > 0)
                .toList();
    }
}
