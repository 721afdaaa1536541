package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.plan.PreDeployDependencies;
import io.stackctl.release.Release;
import io.stackctl.schedule.Place;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/*
 * Except in the rollouts of a project, a service waits for its dependencies only before its first start. Once one of
 * its tasks has been allowed to run, restarts, updates and scaling ignore the order. This needs no extra state, because
 * the tasks show whether the service has started. The wait cannot deadlock: it ignores dependencies that are missing,
 * are being removed, have zero replicas, or themselves wait for the waiting service. If a dependency never comes up,
 * the dependency's rollout fails with an error message, and then the rollout of the waiting service fails too.
 */
/**
 * Implements {@code depends_on}: determines which other services of its stack a service waits for before its first
 * start.
 */
final class StartOrder {
    private final Draft draft;
    private final SortedMap<ServiceId, Optional<UnmetDependency>> cache = new TreeMap<>();
    private final SortedMap<StackId, ProjectOrder> projects = new TreeMap<>();
    private Optional<SortedMap<String, Service>> byName = Optional.empty();

    /** Results are cached, so later changes to the draft's dependencies are seen only by a new instance. */
    StartOrder(Draft draft) {
        this.draft = draft;
    }

    /** A dependency whose condition is not met. */
    record UnmetDependency(Service service, String shortName, Condition condition) {
        /** The dependency and its condition, in compose file syntax. */
        String describe() {
            return waitReason().text(); }

WaitReason waitReason() { return new WaitReason.Dependency(shortName, condition); }
    }

    /**
     * The dependency order of the service's project, if the service has dependencies and an unfinished rollout that
     * must follow that order.
     */
    Optional<ProjectOrder> projectOrder(Service service) {
        boolean unfinished =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        if (!unfinished || draft.spec(service).dependencies().isEmpty()) {
            return Optional.empty();
        }
        return ProjectRollout.release(draft, service)
                .map(release -> projects.computeIfAbsent(release.stack().id(), _ -> new ProjectOrder(draft, release)));
    }

    /** The dependency that the task waits for, or empty if there is none. */
    Optional<UnmetDependency> blockingDependency(Service service, Place place, Task task) {
        return projectOrder(service).isEmpty() || ProjectRollout.awaitsStart(draft, service, place, task)
                ? blockingDependency(service)
                : blockingDependency(service).filter(unmet -> waitsForNamespaceOwnerUpdate(service, task, unmet));
    }

    /**
     * Whether the task is outdated and joins a Linux namespace of the unmet dependency, while both services are being
     * updated. Updating the namespace's owner stops the tasks that joined it. Such a task waits, so that it does not
     * restart with its old spec just before its own update.
     */
    private boolean waitsForNamespaceOwnerUpdate(Service service, Task task, UnmetDependency unmet) {
        return task.desired() == Desired.READY
                && service.progress() instanceof Progress.Rolling
                && unmet.service().progress() instanceof Progress.Rolling
                && SharedNamespaces.owners(draft.spec(task))
                        .contains(unmet.service().name())
                && OutdatedTasks.isOutdated(draft, service, task);
    }

    /** The dependency that the service waits for, or empty if there is none. */
    Optional<UnmetDependency> blockingDependency(Service service) {
        if (draft.spec(service).dependencies().isEmpty()) {
            return Optional.empty();
        }
        var cached = cache.get(service.id());
        if (cached == null) {
            var project = projectOrder(service);
            cached = project.isPresent()
                    ? project.get().unmet(service)
                    : unmet(service).filter(_ -> !wasAllowedToRun(service));
            cache.put(service.id(), cached);
        }
        return cached;
    }

    /**
     * Whether the task's wait should not count as a failure: its dependency is still rolling out, or has come up since
     * the last check, so the task starts in this tick.
     */
    boolean waitsForStartingDependency(Service service, Task task) {
        if (task.desired() != Desired.READY
                || draft.spec(service).dependencies().isEmpty()) {
            return false;
        }
        var unmet = blockingDependency(
                service, draft.slotIndex(service).place(task.slot()).orElseThrow(), task);
        // For a project's service, an unmet dependency is never a failure here: the Updater stage decides when to give
        // up.
        return unmet.isEmpty()
                ? isBlocked(task)
                        && !task.waitsFor(WaitReason.Storage.class)
                        && (!task.waitsFor(WaitReason.NamespaceOwner.class) || NamespaceJoins.ownerMayBecomeJoinable(draft, task))
                : projectOrder(service).isPresent() || unmet.get().service().progress() instanceof Progress.Rolling;
    }

    /** Whether a scheduled task has a waiting reason. */
    static boolean isBlocked(Task task) {
        return task.node().isPresent() && task.waiting().isPresent();
    }

    private Optional<UnmetDependency> unmet(Service service) {
        for (var dependency :
                draft.spec(service).dependencies().orElseThrow().on().entrySet()) {
            if (service.preDeploy() && isDependencyNotYetStarted(service, dependency.getKey())) {
                // The release has not started the dependency yet, so the pre-deploy job's own service stands in for it
                // in the result. If the dependency fails, so does the release, which ends the wait.
                return Optional.of(new UnmetDependency(service, dependency.getKey(), dependency.getValue()));
            }
            var other = find(service, dependency.getKey());
            if (other.isPresent()
                    && !isMet(other.get(), dependency.getValue())
                    && !waitsFor(other.get(), service, new TreeSet<>())) {
                return Optional.of(new UnmetDependency(other.get(), dependency.getKey(), dependency.getValue()));
            }
        }
        return Optional.empty();
    }

    /** Whether the release that runs this pre-deploy job has not yet started the dependency named {@code shortName}. */
    private boolean isDependencyNotYetStarted(Service job, String shortName) {
        return Release.of(draft.state(), job)
                .filter(release ->
                        release.revision().waits() && new PreDeployDependencies(release).notStarted(shortName))
                .isPresent();
    }

    /** Whether {@code from} has not started and waits for {@code to}, directly or transitively. */
    private boolean waitsFor(Service from, Service to, Set<ServiceId> seen) {
        if (from.id().equals(to.id())) {
            return true;
        }
        if (!seen.add(from.id()) || draft.spec(from).dependencies().isEmpty() || wasAllowedToRun(from)) {
            return false;
        }
        for (var dependency : draft.spec(from).dependencies().orElseThrow().on().entrySet()) {
            var next = find(from, dependency.getKey());
            if (next.isPresent() && !isMet(next.get(), dependency.getValue()) && waitsFor(next.get(), to, seen)) {
                return true;
            }
        }
        return false;
    }

    /** Finds another service of the same stack, unless it is being removed. */
    private Optional<Service> find(Service service, String shortName) {
        var stack = service.stack().flatMap(id -> draft.state().stacks().get(id));
        return stack.map(Stack::name)
                .map(name -> servicesByName().get(name + "_" + shortName))
                .filter(other -> other.stack().equals(service.stack()));
    }

    private SortedMap<String, Service> servicesByName() {
        if (byName.isEmpty()) {
            var servicesByName = new TreeMap<String, Service>();
            for (var service : draft.state().services()) {
                if (!service.removing()) {
                    servicesByName.put(service.name(), service);
                }
            }
            byName = Optional.of(servicesByName);
        }
        return byName.get();
    }

    private boolean isMet(Service service, Condition condition) {
        if (draft.spec(service).schedule().isPresent()) {
            return true; // A service with a cron schedule is never waited for.
        }
        if (ProjectLifecycle.applies(draft.spec(service))) {
            return ProjectOrder.isMet(draft, service, condition);
        }
        var places =
                draft.slotIndex(service).places().stream().filter(Place::inUse).toList();
        if (places.isEmpty()) {
            // Its tasks may be missing only because this tick has reached its change limit.
            return !draft.reachedChangeLimit() && RolloutOutcome.expectedSlots(draft, service) == 0;
        }
        return switch (condition) {
            case STARTED ->
                places.stream().anyMatch(place -> place.tasks().stream().anyMatch(StartOrder::hasStarted));
            case HEALTHY ->
                places.stream().anyMatch(place -> place.tasks().stream().anyMatch(StartOrder::serves));
            case COMPLETED ->
                hasCompletedAllSlots(service, places.stream().map(Place::slot).toList());
        };
    }

    /**
     * Whether every slot has completed successfully with the current spec. The success of an older migration says
     * nothing about the migration deployed with the waiting service. Job slots that have not started yet are also
     * waited for.
     */
    private boolean hasCompletedAllSlots(Service service, List<Slot> slots) {
        var done = new TreeSet<Slot>();
        for (var task : draft.state().tasks().of(service.id())) {
            if (succeeded(task) && !OutdatedTasks.isOutdated(draft, service, task)) {
                done.add(task.slot());
            }
        }
        return done.containsAll(slots) && slots.size() >= RolloutOutcome.expectedSlots(draft, service);
    }

    /** Whether the task's process is known to have started. A task with a health check does not have to be healthy. */
    static boolean hasStarted(Task task) {
        return task.phase() == Phase.STARTING
                ? task.status().activity().isProcessStarted()
                : mayHaveStarted(task);
    }

    /** Whether the task's process may have started. */
    static boolean mayHaveStarted(Task task) {
        return task.phase() == Phase.STARTING || task.status().runningSince().isPresent() || succeeded(task);
    }

    /** Whether the task is in the load balancers, or has completed and so never will be again. */
    private static boolean serves(Task task) {
        return (task.alive() && task.serving() instanceof Serving.In) || succeeded(task);
    }

    /**
     * Whether the task completed successfully. A task that is being removed does not count: it ended because it was
     * stopped, and is about to be deleted.
     */
    private static boolean succeeded(Task task) {
        return task.phase() == Phase.COMPLETE && task.desired() != Desired.REMOVE;
    }

    /** Whether any task of the service was ever allowed to run. */
    private boolean wasAllowedToRun(Service service) {
        for (var task : draft.state().tasks().of(service.id())) {
            boolean allowedToRun = task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE;
            if (allowedToRun || task.phase() == Phase.FAILED || mayHaveStarted(task)) {
                return true;
            }
        }
        return false;
    }
}
