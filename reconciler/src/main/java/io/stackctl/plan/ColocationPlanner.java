package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.volume.VolumeScheduler;
import java.util.Optional;

/**
 * Makes a deploy replace the tasks that must move to another service's node, or must join the Linux namespaces of that
 * service's new container. The reconciler would replace them anyway, but only an update appears in the plan, is
 * monitored, and is waited for. The same applies to tasks that must restart when one of their dependencies is replaced.
 */
final class ColocationPlanner {
    private ColocationPlanner() {}

    /** Call after all services have been planned. */
    static void plan(PlanDraft draft, ServicePlanner services) {
        if (!draft.refusals.isEmpty() || draft.planned.stream().noneMatch(ColocationPlanner::mayDependOnOthers)) {
            return;
        }
        var after = VolumeCheck.withoutPruned(draft, draft.state().with(draft.changes));
        var scheduler = new VolumeScheduler(after);
        // Replacing a service also replaces those that share its namespaces, so each round can add another.
        for (int round = 0; round < draft.planned.size(); round++) {
            var dependent = dependentService(draft, after, scheduler);
            if (dependent.isEmpty()) {
                return;
            }
            replaceTasks(draft, services, dependent.get());
        }
    }

    private static Optional<PlannedService> dependentService(
            PlanDraft draft, ClusterState after, VolumeScheduler scheduler) {
        return draft.planned.stream()
                .filter(planned -> planned.before().isPresent() && !planned.replacesTasks())
                .filter(planned ->
                        mayDependOnOthers(planned) && !planned.spec().mode().job())
                .filter(planned -> draft.spec().services().stream()
                        .anyMatch(inFile -> inFile.name().equals(planned.spec().name())))
                .filter(planned -> TaskCounts.live(after, planned.after())
                        .anyMatch(task -> dependsOnReplaced(draft, planned)
                                || (Colocation.hasPeers(planned.spec())
                                        && scheduler.isSeparatedFromGroup(after, task))))
                .findFirst();
    }

    private static boolean mayDependOnOthers(PlannedService planned) {
        return Colocation.hasPeers(planned.spec())
                || !ProjectLifecycle.restartTriggers(planned.spec()).isEmpty();
    }

    private static boolean dependsOnReplaced(PlanDraft draft, PlannedService planned) {
        return draft.planned.stream()
                .anyMatch(other -> other.replacesTasks()
                        && (SharedNamespaces.joins(planned.spec(), other.spec())
                                || ProjectLifecycle.restartsWith(planned.spec(), other.spec())));
    }

    private static void replaceTasks(PlanDraft draft, ServicePlanner services, PlannedService planned) {
        var live = planned.before().orElseThrow();
        draft.planned.remove(planned);
        draft.steps.removeIf(step -> step.subject().equals(Subject.of(live)));
        draft.changes.removeIf(change -> switch (change) {
            case Change.PutService(var service) -> service.id().equals(live.id());
            case Change.PutSpec(var key, var _) -> key.service().equals(live.id());
            default -> false;
        });
        services.compare(
                live,
                planned.liveSpec().orElseThrow(),
                planned.spec().withForceUpdate(planned.spec().forceUpdate() + 1));
    }
}
