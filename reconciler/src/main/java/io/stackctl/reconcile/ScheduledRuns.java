package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Due;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Place;
import io.stackctl.spec.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/*
 * Each run gets its own slot, with an increasing number. The next run time is stored in the state and advances in the
 * same transaction that starts a run, so a leader change neither skips nor duplicates a run. Runs that were due while
 * there was no leader are merged into one late run.
 */
/** Starts the runs of services that have a cron schedule. */
final class ScheduledRuns {
    private ScheduledRuns() {}

    static void begin(Draft draft, Service service, Schedule schedule) {
        if (service.stopped()) {
            service.due().ifPresent(_ -> draft.put(new Change.PutService(service.due(Optional.empty()))));
            return;
        }
        var due = service.due().filter(known -> known.timetable().equals(schedule.timetable()));
        if (due.isEmpty()) {
            var first = next(draft, schedule);
            if (!service.due().equals(first)) {
                draft.put(new Change.PutService(service.due(first)));
            }
            first.ifPresent(known -> draft.wakeAt(service, known.at()));
        } else if (draft.now().isBefore(due.get().at())) {
            draft.wakeAt(service, due.get().at());
        } else {
            begin(draft, service, schedule, draft.roster(service).places());
        }
    }

    private static Optional<Due> next(Draft draft, Schedule schedule) {
        return draft.next(schedule).map(at -> new Due(at, schedule.timetable()));
    }

    private static void begin(Draft draft, Service service, Schedule schedule, List<Place> places) {
        var changes = new ArrayList<Change>();
        changes.add(new Change.PutService(service.due(next(draft, schedule))));
        var going = places.stream()
                .flatMap(place -> place.staying().stream())
                .filter(Task::alive)
                .toList();
        switch (schedule.overlap()) {
            case SKIP -> {
                if (going.isEmpty()) {
                    changes.add(run(draft, service, places));
                }
            }
            case REPLACE -> {
                going.forEach(task -> changes.add(new Change.PutTask(TaskShutdown.of(draft, task, Desired.SHUTDOWN))));
                // The new run takes the last run's slot and starts once that run has ended.
                changes.add(
                        going.isEmpty()
                                ? run(draft, service, places)
                                : new Change.PutTask(TaskFactory.fresh(
                                        draft,
                                        service,
                                        going.getLast().slot(),
                                        Optional.of(going.getLast().id()))));
            }
            case ALLOW -> changes.add(run(draft, service, places));
        }
        draft.put(changes);
    }

    private static Change run(Draft draft, Service service, List<Place> places) {
        int number = 1;
        for (var place : places) {
            if (place.slot() instanceof Slot.Replica(int taken)) {
                number = Math.max(number, taken + 1);
            }
        }
        return new Change.PutTask(TaskFactory.fresh(draft, service, new Slot.Replica(number), Optional.empty()));
    }
}
