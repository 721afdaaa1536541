package io.stackctl.cli.wait;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.plan.Effect;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.report.SlotView;
import io.stackctl.report.StackStatus;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether the containers of a deploy have started, in the sense of {@code docker compose up -d}: a container need not be
 * healthy, and need not complete, unless another service depends on that.
 *
 * @param skipped the full names of the services that a partial deploy left as they were
 */
record StartProgress(StackStatus status, Expectation expected, List<String> skipped) {
    /** {@code release} is the revision that the deploy created. */
    boolean isComplete(StackRevision release) {
        return status.services().stream().noneMatch(StartProgress::isRunningPreDeploy)
                && hasAppliedSpecs(release)
                && awaitedServices().allMatch(this::hasStarted);
    }

    /** A service whose rollout will start no further container by itself. */
    Optional<ServiceState> pausedService() {
        return awaitedServices()
                .filter(service -> service.service().progress() instanceof Progress.Paused)
                .filter(service -> service.service().canary().isEmpty())
                .findFirst();
    }

    /** A service whose rollout has waited that long for a health check that Compose would not wait for. */
    Optional<ServiceState> unhealthyFor(Duration time) {
        return awaitedServices()
                .filter(service -> !mustBeHealthy(service) && !ProjectLifecycle.isOneShot(service.spec()))
                .filter(service -> service.tasks().stream()
                        .filter(task -> task.phase() == Phase.STARTING && isUpToDate(service, task))
                        .anyMatch(task -> hasLasted(task, time)))
                .filter(this::holdsUpAnother)
                .findFirst();
    }

    /** A service with a task that has had no suitable node for that long. */
    Optional<ServiceState> unplacedFor(Duration time) {
        return awaitedServices()
                .filter(service -> service.tasks().stream()
                        .filter(task -> task.occupiesSlot() && task.waitsFor(WaitReason.Unschedulable.class))
                        .anyMatch(task -> hasLasted(task, time)))
                .findFirst();
    }

    private boolean hasLasted(Task task, Duration time) {
        return task.status().at().plus(time).isBefore(status.at());
    }

    /** Whether a further replica of the service, or a service that depends on it, has yet to start. */
    private boolean holdsUpAnother(ServiceState service) {
        Set<String> held = withDependents(service);
        return awaitedServices().anyMatch(other -> held.contains(other.shortName()) && !hasStarted(other));
    }

    /** The short names of the service, and of its direct and indirect dependents. */
    private Set<String> withDependents(ServiceState service) {
        var names = new HashSet<>(Set.of(service.shortName()));
        for (int known = 0; known < names.size(); ) {
            known = names.size();
            for (ServiceState other : status.services()) {
                if (other.spec().dependencies().stream()
                        .anyMatch(dependencies ->
                                !Collections.disjoint(dependencies.on().keySet(), names))) {
                    names.add(other.shortName());
                }
            }
        }
        return names;
    }

    private static boolean isRunningPreDeploy(ServiceState service) {
        return service.service().preDeploy() && isRolling(service);
    }

    /** Until just after the pre-deploy commands, services keep their old specs and look settled, or do not exist. */
    boolean hasAppliedSpecs(StackRevision release) {
        List<SpecKey> applied = status.services().stream()
                .map(service -> service.service().spec())
                .toList();
        return release.services().entrySet().stream()
                .filter(service -> isChanged(status.name() + "_" + service.getKey()))
                .allMatch(service -> applied.contains(service.getValue()));
    }

    private boolean isChanged(String service) {
        return expected.changes(service) && !skipped.contains(service);
    }

    /** Includes an unchanged service that an earlier deploy is still rolling out. */
    private Stream<ServiceState> awaitedServices() {
        return status.services().stream()
                .filter(service ->
                        !service.service().preDeploy() && !service.service().removing())
                .filter(service -> service.spec().schedule().isEmpty() && !skipped.contains(service.name()))
                .filter(service -> expected.changes(service.name()) || isRolling(service));
    }

    private boolean hasStarted(ServiceState service) {
        return !service.service().stopped()
                && SlotView.of(status, service).stream()
                        .allMatch(slot -> slot.task()
                                .filter(task -> isUpToDate(service, task) && hasStarted(service, task))
                                .isPresent());
    }

    private boolean hasStarted(ServiceState service, Task task) {
        if (IgnoredFailures.isFinished(task) || task.awaitsNextRun(status.at())) {
            return !isAboutToRunAgain(service, task);
        }
        if (ProjectLifecycle.isOneShot(service.spec()) || !task.occupiesSlot()) {
            return false;
        }
        return task.phase() == Phase.RUNNING || (!mustBeHealthy(service) && hasStartedItsProcess(task));
    }

    /** A task is already starting while it waits for the engine to start its container. */
    private static boolean hasStartedItsProcess(Task task) {
        return task.phase() == Phase.STARTING && task.status().activity().isProcessStarted();
    }

    /** A project's rollout repeats the tasks that ended before it began. */
    private static boolean isAboutToRunAgain(ServiceState service, Task task) {
        return service.service().progress() instanceof Progress.Rolling rolling
                && !task.alive()
                && task.status().at().isBefore(rolling.startedAt());
    }

    private boolean isUpToDate(ServiceState service, Task task) {
        return task.version().equals(service.service().version())
                || service.service().progress() instanceof Progress.Settled
                || expected.stepsOf(service.name()).anyMatch(StartProgress::keepsTasks);
    }

    private static boolean keepsTasks(PlanStep step) {
        return step instanceof PlanStep.Change change
                && (change.effect() instanceof Effect.InPlace || change.effect() instanceof Effect.Scaled);
    }

    private boolean mustBeHealthy(ServiceState dependency) {
        return status.services().stream()
                .filter(service -> !skipped.contains(service.name()))
                .flatMap(service -> service.spec().dependencies().stream())
                .anyMatch(dependencies -> dependencies.on().get(dependency.shortName()) == Condition.HEALTHY);
    }

    private static boolean isRolling(ServiceState service) {
        return service.service().progress() instanceof Progress.Rolling;
    }
}
