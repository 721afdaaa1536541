package io.stackctl.simulation;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.spec.Schedule.Overlap;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Each scheduled time starts one run, even across a leader change, and no run starts at other times. */
final class ScheduleKept implements Invariant {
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
                    .filter(due -> !world.now.isBefore(due.at())
                            && !service.due().equals(was.get().due()))
                    .isPresent();
            int runs = runs(begun, service.id());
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
        Instant now = world.now;
        for (var service : world.state.services()) {
            boolean late = service.due()
                    .filter(due -> !service.stopped() && !service.removing() && !now.isBefore(due.at()))
                    .isPresent();
            Violation.unless(!late, "a run is still due after the leader's turn: %s", service);
        }
    }
}
