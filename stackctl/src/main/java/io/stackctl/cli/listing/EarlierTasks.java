package io.stackctl.cli.listing;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.report.ServiceState;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the ended tasks of a project that Compose would no longer show, because it has removed their containers. */
public final class EarlierTasks {
    private EarlierTasks() {}

    /**
     * Returns their IDs. A replica that is down, or has crashed repeatedly, keeps its newest task and its last failure, and a job keeps all of its runs.
     */
    public static Set<String> of(List<ServiceState> services) {
        return services.stream()
                .filter(service -> ProjectLifecycle.applies(service.spec())
                        && !service.spec().mode().job())
                .flatMap(service -> SlotTasks.all(service.tasks()).stream())
                .flatMap(EarlierTasks::of)
                .map(task -> task.id().value())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Stream<Task> of(SlotTasks slot) {
        List<Task> ended = slot.tasks().stream().filter(task -> !task.alive()).toList();
        if (slot.tasks().stream()
                .anyMatch(
                        task -> task.phase() == Phase.RUNNING && task.attempts().consecutive() <= 1)) {
            return ended.stream();
        }
        Task lastFailure = ended.reversed().stream()
                .filter(task -> task.phase().failure())
                .findFirst()
                .orElse(slot.newest());
        return ended.stream().filter(task -> !task.equals(lastFailure) && !task.equals(slot.newest()));
    }
}
