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
import io.stackctl.schedule.Place;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code depends_on} with one of two policies over the {@link DependencyGraph}: {@link ProjectOrder} during the
 * rollout of a project's service, and {@link StackOrder} otherwise. Results are cached, so an instance is valid for one
 * stage.
 */
final class StartOrder {
    private final TickDraft draft;
    private final Map<ServiceId, Optional<Dependency>> blockingDependencies = new TreeMap<>();
    private final Map<StackId, ProjectOrder> projectOrders = new TreeMap<>();
    private @Nullable StackOrder stackOrder;

    StartOrder(TickDraft draft) {
        this.draft = draft;
    }

    /** Present for a project's service that has dependencies and an unfinished rollout. */
    Optional<ProjectOrder> projectOrder(Service service) {
        boolean unfinished = isRolling(service) || service.progress() instanceof Progress.Paused;
        if (!unfinished || !hasDependencies(service)) {
            return Optional.empty();
        }
        return ProjectRollout.release(draft, service).map(this::orderOf);
    }

    private ProjectOrder orderOf(Release release) {
        return projectOrders.computeIfAbsent(release.stack().id(), _ -> new ProjectOrder(draft, release));
    }

    /** The dependency that the service waits for. */
    Optional<Dependency> blockingDependency(Service service) {
        if (!hasDependencies(service)) {
            return Optional.empty();
        }
        return blockingDependencies.computeIfAbsent(service.id(), _ -> applyPolicy(service));
    }

    /** The dependency that the task waits for. */
    Optional<Dependency> blockingDependency(Service service, Place place, Task task) {
        Optional<Dependency> blocking = blockingDependency(service);
        if (projectOrder(service).isEmpty() || ProjectRollout.awaitsStart(draft, service, place, task)) {
            return blocking;
        }
        // In a project, the replacement for a crashed or evicted task waits in only one case.
        return blocking.filter(dependency -> waitsForNamespaceOwnerUpdate(service, task, dependency.service()));
    }

    private Optional<Dependency> applyPolicy(Service service) {
        Optional<ProjectOrder> project = projectOrder(service);
        if (project.isPresent()) {
            project.get().wakeAtRollbackDeadline(service);
            return project.get().blockingDependency(service);
        }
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

    /** Whether the task's wait is not a failure, because its dependency is still rolling out or has just come up. */
    boolean waitsForStartingDependency(Service service, Task task) {
        if (task.desired() != Desired.READY || !hasDependencies(service)) {
            return false;
        }
        Place place = draft.slotIndex(service).place(task.slot()).orElseThrow();
        Optional<Dependency> blocking = blockingDependency(service, place, task);
        if (blocking.isEmpty()) {
            return isAboutToBeUnblocked(task);
        }
        // In a project, the Updater stage decides when to give up.
        return projectOrder(service).isPresent() || isRolling(blocking.get().service());
    }

    /** For a task whose dependencies are met. Its wait reason is from an earlier tick. */
    private boolean isAboutToBeUnblocked(Task task) {
        if (!isBlocked(task) || task.waitsFor(WaitReason.Storage.class)) {
            return false;
        }
        if (task.waitsFor(WaitReason.NamespaceOwner.class)) {
            return NamespaceJoins.ownerMayBecomeJoinable(draft, task);
        }
        return true;
    }

    /** Whether a scheduled task has a wait reason. */
    static boolean isBlocked(Task task) {
        return task.node().isPresent() && task.storedWaitReason().isPresent();
    }

    private boolean hasDependencies(Service service) {
        return draft.spec(service).dependencies().isPresent();
    }

    private static boolean isRolling(Service service) {
        return service.progress() instanceof Progress.Rolling;
    }
}
