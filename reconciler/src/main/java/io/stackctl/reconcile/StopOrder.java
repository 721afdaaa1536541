package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Stops a project in the reverse order of {@code depends_on}, so that a service can use its dependencies while it shuts down. */
final class StopOrder {
    private StopOrder() {}

    /**
     * The slots of a stopped service that keep serving until its dependents have stopped. A task that ends meanwhile is
     * not replaced.
     */
    static List<SlotTasks> deferredSlots(TickDraft draft, Service service, List<SlotTasks> surplus) {
        if (!service.stopped() || !ProjectLifecycle.applies(draft.spec(service))) {
            return List.of();
        }
        var serving = surplus.stream().filter(StopOrder::hasSingleServingTask).toList();
        var deadline = service.updatedAt().plus(draft.spec(service).timings().progressDeadline());
        if (serving.isEmpty() || !draft.now().isBefore(deadline) || !hasStoppingDependent(draft, service)) {
            return List.of();
        }
        // Examine this service in every tick, because the end of a dependent's task does not trigger an examination.
        draft.keepAwake(service);
        draft.wakeAt(service, deadline);
        return serving;
    }

    private static boolean hasSingleServingTask(SlotTasks slotTasks) {
        var alive = slotTasks.tasks().stream().filter(Task::alive).toList();
        return alive.size() == 1
                && alive.getFirst().occupiesSlot()
                && alive.getFirst().serving() instanceof Serving.InRotation;
    }

    /**
     * Indirect dependents count too, such as an application that depends on the service through a migration job.
     * Dependents in a cycle with the service do not count.
     */
    private static boolean hasStoppingDependent(TickDraft draft, Service service) {
        var services = new TreeMap<String, Service>();
        Release.of(draft.state(), service)
                .ifPresent(release -> release.revision()
                        .services()
                        .forEach((name, key) ->
                                release.service(key.service()).ifPresent(found -> services.put(name, found))));
        DependencyGraph graph = new DependencyGraph(draft, name -> Optional.ofNullable(services.get(name)));
        Set<ServiceId> selfAndDependencies = graph.reachableFrom(service);
        return services.values().stream()
                .filter(other -> other.stopped() && !selfAndDependencies.contains(other.id()))
                .filter(other -> hasRunningTask(draft, other))
                .anyMatch(other -> graph.reachableFrom(other).contains(service.id()));
    }

    private static boolean hasRunningTask(TickDraft draft, Service service) {
        return draft.state()
                .tasks()
                .of(service.id())
                .values()
                .anyMatch(task ->
                        task.alive() && DependencyConditions.mayHaveStarted(task) && !draft.isLost(task.node()));
    }
}
