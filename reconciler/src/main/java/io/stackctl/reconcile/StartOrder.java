package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Release;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code depends_on} with two policies over the {@link DependencyGraph}: {@link RolloutOrder} during a rollout,
 * and {@link StackOrder} for a first start outside the rollout of a project. Results are cached, so an instance is valid
 * for one stage.
 */
final class StartOrder {
    private final TickDraft draft;
    private final Map<ServiceId, Optional<Dependency>> blockingDependencies = new TreeMap<>();
    private final Map<ServiceId, Optional<Dependency>> blockingFirstStarts = new TreeMap<>();
    private final Map<StackId, RolloutOrder> rolloutOrders = new TreeMap<>();
    private @Nullable StackOrder stackOrder;

    StartOrder(TickDraft draft) {
        this.draft = draft;
    }

    /** Present for a service whose unfinished rollout follows its dependencies. */
    Optional<RolloutOrder> rolloutOrder(Service service) {
        boolean unfinished = isRolling(service) || service.progress() instanceof Progress.Paused;
        if (!unfinished || !hasDependencies(service)) {
            return Optional.empty();
        }
        return RolloutOrder.release(draft, service).map(this::orderOf);
    }

    private RolloutOrder orderOf(Release release) {
        return rolloutOrders.computeIfAbsent(release.stack().id(), _ -> new RolloutOrder(draft, release));
    }

    /** The dependency that the service's rollout waits for. */
    Optional<Dependency> blockingDependency(Service service) {
        if (!hasDependencies(service)) {
            return Optional.empty();
        }
        return blockingDependencies.computeIfAbsent(service.id(), _ -> applyRolloutOrder(service));
    }

    /** The dependency that the task waits for. */
    Optional<Dependency> blockingDependency(Service service, SlotTasks slotTasks, Task task) {
        Optional<Dependency> blocking = blockingDependency(service);
        if (blocking.isEmpty()) {
            return blockingFirstStart(service);
        }
        if (ProjectRollout.awaitsStart(draft, service, slotTasks, task)) {
            return blocking;
        }
        // The replacement for a crashed or evicted task waits in only one case.
        return blocking.filter(dependency -> waitsForNamespaceOwnerUpdate(service, task, dependency.service()))
                .or(() -> blockingFirstStart(service));
    }

    private Optional<Dependency> applyRolloutOrder(Service service) {
        Optional<RolloutOrder> order = rolloutOrder(service);
        order.ifPresent(found -> found.wakeAtRollbackDeadline(service));
        return order.flatMap(found -> found.blockingDependency(service));
    }

    private Optional<Dependency> blockingFirstStart(Service service) {
        if (!hasDependencies(service)
                || (ProjectLifecycle.applies(draft.spec(service))
                        && rolloutOrder(service).isPresent())) {
            return Optional.empty();
        }
        return blockingFirstStarts.computeIfAbsent(service.id(), _ -> applyStackOrder(service));
    }

    private Optional<Dependency> applyStackOrder(Service service) {
        if (stackOrder == null) {
            stackOrder = new StackOrder(draft);
        }
        return stackOrder.blockingDependency(service);
    }

    /**
     * Updating the owner of a Linux namespace stops the tasks that joined it. Their replacements wait, so that they do not
     * start with the old spec just before their own update.
     */
    private boolean waitsForNamespaceOwnerUpdate(Service service, Task task, Service dependency) {
        return task.desired() == Desired.READY
                && isRolling(service)
                && isRolling(dependency)
                && SharedNamespaces.owners(draft.spec(task)).contains(dependency.name())
                && OutdatedTasks.isOutdated(draft, service, task);
    }

    /** Whether the task's wait is not a failure, because its dependency is still rolling out, is a running migration or has just come up. */
    boolean waitsForStartingDependency(Service service, Task task) {
        if (task.desired() != Desired.READY || !hasDependencies(service)) {
            return false;
        }
        SlotTasks slotTasks = draft.slotIndex(service).place(task.slot()).orElseThrow();
        Optional<Dependency> blocking = blockingDependency(service, slotTasks, task);
        if (blocking.isEmpty()) {
            // The wait reason is from an earlier tick, so the task is about to start.
            return task.waitsFor(WaitReason.Dependency.class);
        }
        // If the whole rollout waits, the Updater stage decides when to give up.
        return blockingDependency(service).isPresent()
                || isRolling(blocking.get().service())
                || DependencyConditions.migrationLimit(draft, blocking.get())
                        .filter(limit -> !SlotRolloutStates.hasPassed(draft, service, limit))
                        .isPresent();
    }

    /** Whether a scheduled task has a wait reason. */
    static boolean isBlocked(Task task) {
        return task.node().isPresent() && task.waitReason().isPresent();
    }

    private boolean hasDependencies(Service service) {
        return draft.spec(service).dependencies().isPresent();
    }

    private static boolean isRolling(Service service) {
        return service.progress() instanceof Progress.Rolling;
    }
}
