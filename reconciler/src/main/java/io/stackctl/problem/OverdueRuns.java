package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.CronExpression;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a scheduled job whose runs do not finish. Durations are measured in the leader's monotonic time, so that a
 * wrong wall clock neither hides a hung run nor makes a new one look old.
 */
record OverdueRuns(Service service, Schedule schedule, List<Task> tasks, Instant now, Duration wallOffset) {
    /** The offset is imprecise, so a run may seem to have begun just before its own scheduled time. */
    private static final Duration START_TOLERANCE = Duration.ofSeconds(2);

    /** No cron expression has a shorter interval. */
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    private static final int SAMPLED_INTERVALS = 8;

    /** Runs that may overlap are expected to be long. They are overdue only after both of these limits. */
    private static final int OVERLAPPING_INTERVALS = 3;

    private static final Duration OVERLAPPING_GRACE = Duration.ofHours(1);

    /** Does not use {@link HealthyServices}, because a run becomes overdue without any change of the state. */
    static void find(ClusterState state, Instant now, Instant wallTime, Problems found) {
        for (Service service : state.services()) {
            if (service.due().isEmpty() || service.stopped() || service.removing()) {
                continue;
            }
            Optional<Schedule> schedule = state.specs().get(service.spec()).flatMap(ServiceSpec::schedule);
            if (schedule.isPresent()) {
                List<Task> tasks = state.tasks().of(service.id()).values().toList();
                new OverdueRuns(service, schedule.get(), tasks, now, Duration.between(now, wallTime))
                        .report(state, found);
            }
        }
    }

    private void report(ClusterState state, Problems found) {
        Optional<Task> oldest = tasks.stream().filter(Task::alive).min(Comparator.comparing(Task::creationOrder));
        // A run that keeps failing is already reported as such.
        boolean retrying =
                oldest.filter(task -> task.attempts().consecutive() > 0).isPresent()
                        && found.isActive(ProblemKind.JOB_FAILED, service.id().value());
        if (oldest.isPresent() && !retrying && isTooLong(waitingSince(oldest.get()), now)) {
            found.add(new Problem(
                    ProblemKind.JOB_OVERDUE,
                    service.id().value(),
                    Problem.Severity.WARNING,
                    service.name(),
                    OwningStack.of(state, service),
                    "run " + TaskProblems.slotName(state, oldest.get()) + consequence(),
                    remedy()));
        } else if (!hasRecovered()) {
            found.addUnresolved(ProblemKind.JOB_OVERDUE, service.id().value());
        }
    }

    private String consequence() {
        return switch (schedule.overlap()) {
            case SKIP -> " is still active, so later runs are skipped";
            case REPLACE -> " did not finish before the next run was due, and was replaced";
            case ALLOW -> " is still active, and no run has succeeded for several intervals";
        };
    }

    private Remedy remedy() {
        String advice = schedule.overlap() == Schedule.Overlap.REPLACE
                ? "make the job finish sooner, or run it less often"
                : "if it hangs, set overlap: replace in x-schedule, so that the next run ends it";
        return Remedy.run(advice + "; see its output with", "service", "logs", service.name());
    }

    /** Only a run that succeeds in time ends the problem, so that a job that is always late is reported once. */
    private boolean hasRecovered() {
        return lastSuccess()
                .filter(last -> allowsOverlap()
                        || !isTooLong(startOfRun(last), last.status().at()))
                .filter(last -> allowsOverlap() || !hasUnsuccessfulRunAfter(last))
                .isPresent();
    }

    private boolean hasUnsuccessfulRunAfter(Task success) {
        return tasks.stream().anyMatch(task -> !task.alive() && task.createdAt().isAfter(success.createdAt()));
    }

    private Instant waitingSince(Task active) {
        Instant start = startOfRun(active);
        return lastSuccess()
                .map(last -> last.status().at())
                .filter(end -> allowsOverlap() && end.isAfter(start))
                .orElse(start);
    }

    /** Retries and replacements take the slot of the run that they follow. */
    private Instant startOfRun(Task task) {
        return tasks.stream()
                .filter(other -> other.slot().equals(task.slot()))
                .map(Task::createdAt)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Optional<Task> lastSuccess() {
        return tasks.stream()
                .filter(task -> task.phase() == Phase.COMPLETE)
                .max(Comparator.comparing(task -> task.status().at()));
    }

    private boolean allowsOverlap() {
        return schedule.overlap() == Schedule.Overlap.ALLOW;
    }

    /** Whether the period includes a scheduled time and lasts a whole interval, which excuses a run that began late. */
    private boolean isTooLong(Instant start, Instant end) {
        Duration length = Duration.between(start, end);
        if (length.compareTo(allowsOverlap() ? OVERLAPPING_GRACE : MIN_INTERVAL) < 0) {
            return false;
        }
        List<Instant> times = timesAfter(start.plus(wallOffset).plus(START_TOLERANCE));
        if (times.size() <= SAMPLED_INTERVALS) {
            return false;
        }
        Instant missed = times.get(allowsOverlap() ? OVERLAPPING_INTERVALS - 1 : 0);
        return end.plus(wallOffset).isAfter(missed) && length.compareTo(shortestInterval(times)) >= 0;
    }

    private static Duration shortestInterval(List<Instant> times) {
        return Collections.min(Stream.iterate(1, index -> index < times.size(), index -> index + 1)
                .map(index -> Duration.between(times.get(index - 1), times.get(index)))
                .toList());
    }

    private List<Instant> timesAfter(Instant start) {
        try {
            CronExpression cron = CronExpression.parse(schedule.cron());
            ZoneId zone = ZoneId.of(schedule.zone());
            return Stream.iterate(cron.next(start, zone), Optional::isPresent, at -> cron.next(at.orElseThrow(), zone))
                    .limit(SAMPLED_INTERVALS + 1)
                    .flatMap(Optional::stream)
                    .toList();
        } catch (IllegalArgumentException | DateTimeException _) {
            // A manager of another version may have accepted a schedule that this one cannot evaluate.
            return List.of();
        }
    }
}
