package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Schedule.Overlap;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Each scheduled time starts one run, even across a leader change or a step of the clock, and no run starts at other times. */
final class ScheduleKept implements Invariant {
    /** A clock that is set back by more than this restarts the schedule. */
    private static final Duration LONGEST_REPEAT = Duration.ofHours(3);

    /** The wall-clock minute of each service's last run since it was started. */
    private final Map<ServiceId, Instant> lastRuns = new TreeMap<>();

    private ClusterState before = ClusterState.EMPTY;

    @Override
    public void committed(World world, List<Change> changes) {
        var begun = new TreeMap<ServiceId, Integer>();
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task)
                    && before.tasks()
                            .of(task.service())
                            .values()
                            .noneMatch(other -> other.slot().equals(task.slot()))) {
                begun.merge(task.service(), 1, Integer::sum);
            }
        }
        for (var service : world.state.services()) {
            var schedule = world.state.spec(service).schedule();
            var was = before.services().get(service.id());
            if (schedule.isEmpty() || was.isEmpty() || service.removing()) {
                continue;
            }
            boolean turn = was.get()
                    .due()
                    .filter(due -> !world.leader.wall().isBefore(due.at())
                            && !service.due().equals(was.get().due()))
                    .isPresent();
            int runs = runs(begun, service.id());
            var minute = world.leader.wall().truncatedTo(ChronoUnit.MINUTES);
            var last = lastRuns.get(service.id());
            boolean repeated = last != null
                    && !minute.isAfter(last)
                    && !minute.isBefore(last.minus(LONGEST_REPEAT).plusSeconds(60));
            // A corrected clock can move the due time without a run.
            turn &= !repeated || runs > 0;
            if (service.due().isEmpty()) {
                lastRuns.remove(service.id());
            } else if (turn) {
                lastRuns.put(service.id(), minute);
                Violation.unless(
                        !repeated, "a run for %s follows one for %s: %s", minute, String.valueOf(last), service);
            }
            if (turn) {
                world.coverage.hit(Fault.SCHEDULED_RUN);
            }
            Violation.unless(
                    runs <= (turn ? 1 : 0)
                            && (!turn || runs == 1 || schedule.get().overlap() != Overlap.ALLOW),
                    "%s runs started, with due time %s: %s",
                    runs,
                    was.get().due(),
                    service);
        }
        before = world.state;
    }

    private static int runs(Map<ServiceId, Integer> begun, ServiceId service) {
        return begun.getOrDefault(service, 0);
    }

    @Override
    public void afterStep(World world) {
        Instant now = world.leader.wall();
        for (var service : world.state.services()) {
            boolean late = service.due()
                    .filter(due -> !service.stopped() && !service.removing() && !now.isBefore(due.at()))
                    .isPresent();
            Violation.unless(!late, "a run is still due after the leader's turn: %s", service);
            var last = lastRuns.getOrDefault(service.id(), now);
            var from =
                    last.isAfter(now) && !last.isAfter(now.plus(LONGEST_REPEAT).plusSeconds(60)) ? last : now;
            Violation.unless(
                    service.removing()
                            || service.due()
                                    .filter(due -> due.at().isAfter(from.plusSeconds(60)))
                                    .isEmpty(),
                    "the schedule does not follow the clock, which shows %s: %s",
                    now,
                    service);
        }
    }
}
