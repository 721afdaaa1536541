package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Due;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.RestartRules;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.Schedule.Overlap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/*
 * Each run gets its own slot, with an increasing number. The next run time is stored in the state and advances in the
 * same transaction that starts a run, so a leader change neither skips nor duplicates a run. Runs that were due while
 * there was no leader, or that a correction of the clock skipped, are merged into one late run.
 */
/** Starts the runs of services that have a cron schedule. */
final class ScheduledRuns {
    /**
     * As in cron, if the clock is set back by more than this, its earlier time is treated as wrong and the schedule
     * starts over from the new time. Otherwise a clock that was briefly years ahead would suspend every schedule for
     * years.
     */
    private static final Duration MAX_CLOCK_SETBACK = Duration.ofHours(3);

    private ScheduledRuns() {}

    static void startIfDue(TickDraft draft, Service service, Schedule schedule) {
        if (service.stopped()) {
            service.due().ifPresent(_ -> draft.put(new Change.PutService(service.due(Optional.empty()))));
            return;
        }
        var wallTime = wallTime(draft);
        var due = service.due().filter(known -> known.cronWithZone().equals(schedule.cronWithZone()));
        if (due.isPresent() && !wallTime.isBefore(due.get().at()) && !wouldRepeatLastRun(draft, schedule, due.get())) {
            startRun(draft, service, schedule, draft.slotIndex(service).tasksBySlot());
            return;
        }
        // If the clock was set back, an earlier scheduled time may be in the future again. That time is used only if
        // the last run is recorded, so that no run is repeated.
        var lastRun = service.due().isEmpty()
                ? Optional.of(Due.NEVER)
                : service.due().get().lastRun();
        var next = due.isPresent() && lastRun.isEmpty() ? due : next(draft, schedule, lastRun.orElse(Due.NEVER));
        if (!service.due().equals(next)) {
            draft.put(new Change.PutService(service.due(next)));
        }
        next.ifPresent(known -> draft.wakeAt(service, known.at().minus(draft.wallOffset())));
    }

    /**
     * Whether the due run would repeat the last run. This happens if the clock was set far back, so that the schedule
     * started over, and was then corrected before the next run after the last one is due.
     */
    private static boolean wouldRepeatLastRun(TickDraft draft, Schedule schedule, Due due) {
        var wallTime = wallTime(draft);
        return due.lastRun()
                .filter(lastRun -> !due.at().isAfter(lastRun)
                        && !wallTime.plus(MAX_CLOCK_SETBACK).isBefore(lastRun)
                        && draft.nextRun(schedule, lastRun)
                                .filter(wallTime::isBefore)
                                .isPresent())
                .isPresent();
    }

    private static Instant wallTime(TickDraft draft) {
        return draft.now().plus(draft.wallOffset());
    }

    private static Optional<Due> next(TickDraft draft, Schedule schedule, Instant lastRun) {
        return draft.nextRun(schedule, wallTime(draft))
                .flatMap(
                        at -> hasRun(draft, schedule, at, lastRun) ? draft.nextRun(schedule, lastRun) : Optional.of(at))
                .map(at -> new Due(at, schedule.cronWithZone(), Optional.of(lastRun)));
    }

    /**
     * Whether the scheduled time has already had its run: it belongs to the last run, however late that run started, or
     * is shortly before the last run.
     */
    private static boolean hasRun(TickDraft draft, Schedule schedule, Instant at, Instant lastRun) {
        return !at.isAfter(lastRun)
                && (!at.plus(MAX_CLOCK_SETBACK).isBefore(lastRun)
                        || draft.nextRun(schedule, at).filter(lastRun::isBefore).isPresent());
    }

    private static void startRun(TickDraft draft, Service service, Schedule schedule, List<SlotTasks> tasksBySlot) {
        var changes = new ArrayList<Change>();
        changes.add(new Change.PutService(service.due(next(draft, schedule, wallTime(draft)))));
        var active = tasksBySlot.stream()
                .flatMap(slotTasks -> slotTasks.occupants().stream())
                .filter(Task::alive)
                .toList();
        switch (schedule.overlap()) {
            case SKIP -> {
                if (active.stream().noneMatch(task -> blocksNextRun(draft, task))) {
                    active.stream()
                            .filter(task -> !draft.isLost(task.node()))
                            .forEach(task ->
                                    changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN))));
                    changes.add(newRun(draft, service, tasksBySlot));
                }
            }
            case REPLACE -> {
                active.forEach(
                        task -> changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN))));
                // The new run takes the last run's slot and starts once that run has ended.
                changes.add(
                        active.isEmpty()
                                ? newRun(draft, service, tasksBySlot)
                                : new Change.PutTask(TaskFactory.create(
                                        draft,
                                        service,
                                        active.getLast().slot(),
                                        Optional.of(active.getLast().id()))));
            }
            case ALLOW -> changes.add(newRun(draft, service, tasksBySlot));
        }
        draft.put(changes);
    }

    /** A failed run that waits for its retry gives way to the next one. So does a run on a lost node, which may never end. */
    private static boolean blocksNextRun(TickDraft draft, Task task) {
        return !RestartRules.awaitsDelay(task, draft.now()) && !draft.isLost(task.node());
    }

    /** Whether a failed scheduled run must not be retried: its schedule has stopped, or one of its retries has already cost a run. */
    static boolean endsRetries(TickDraft draft, Service service, Task failed) {
        Optional<Schedule> schedule = draft.spec(service).schedule();
        if (schedule.isEmpty()) {
            return false;
        }
        Instant began = failed.createdAt().plus(draft.wallOffset());
        return service.stopped()
                || (schedule.get().overlap() == Overlap.SKIP
                        && failed.attempts().total() > 0
                        && service.due()
                                .flatMap(Due::lastRun)
                                .filter(began::isBefore)
                                .isPresent());
    }

    private static Change newRun(TickDraft draft, Service service, List<SlotTasks> tasksBySlot) {
        int number = 1;
        for (var slotTasks : tasksBySlot) {
            if (slotTasks.slot() instanceof Slot.Replica(int taken)) {
                number = Math.max(number, taken + 1);
            }
        }
        return new Change.PutTask(TaskFactory.create(draft, service, new Slot.Replica(number), Optional.empty()));
    }
}
