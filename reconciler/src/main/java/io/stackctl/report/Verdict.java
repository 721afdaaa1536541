package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.PlanStep;
import io.stackctl.release.Release;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.Thresholds;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The outcome of a deploy, or {@link InProgress} while it has none. */
public sealed interface Verdict {
    record InProgress() implements Verdict {}

    record Converged() implements Verdict {}

    /** The deploy failed and was undone. */
    record RolledBack(List<Fault> faults) implements Verdict {}

    /** The canary tasks run the new version and are serving; the other tasks wait for promotion. */
    record Canary(String summary) implements Verdict {}

    /** The deploy failed and the stack stays as it is. Any faults after a {@link Fault.RevisionUndone} are those of the rollback. */
    record Failed(List<Fault> faults) implements Verdict {}

    /** Nothing is left to roll out, but a service does not work. That causes no rollback. */
    record Degraded(Fault.Broken fault) implements Verdict {}

    /** A newer deploy replaced this deploy. */
    record Superseded(long newerRevision) implements Verdict {}

    /** The stack was removed during the wait. */
    record Removed() implements Verdict {}

    /** As {@link #of(StackStatus, Expectation)}, but a {@link RecoveredService} does not count as broken. */
    static Verdict of(StackStatus status, Expectation expected, Optional<Stack> history) {
        Verdict verdict = of(status, expected);
        if (!(verdict instanceof Degraded)) {
            return verdict;
        }
        return of(
                status.without(RecoveredService.of(status, expected, history).stream()
                        .map(RecoveredService::name)
                        .toList()),
                expected);
    }

    /** Derives the outcome as a pure function of the manager's status. */
    static Verdict of(StackStatus status, Expectation expected) {
        if (status.revision().compareTo(expected.revision()) < 0) {
            return new InProgress();
        }
        boolean newer = status.stackRevision() > expected.stackRevision();
        boolean replaced = newer && !isAutomaticRollback(status, expected);
        return switch (status.phase()) {
            case ABSENT, REMOVING -> new Removed();
            case ROLLED_BACK ->
                // A rollback that predates this deploy, or that was requested, is the intended state.
                !newer && (expected.rollback() || !expected.changed()) ? settled(status, expected) : rolledBack(status);
            case ROLLING ->
                replaced && !status.hasServiceRollingBack() ? new Superseded(status.stackRevision()) : new InProgress();
            case PAUSED -> replaced ? new Superseded(status.stackRevision()) : paused(status, expected);
            case SETTLED -> newer ? new Superseded(status.stackRevision()) : settled(status, expected);
        };
    }

    private static Verdict paused(StackStatus status, Expectation expected) {
        // A pre-deploy job of an earlier deploy, or a service that this deploy prunes, does not affect the outcome.
        var services = status.services().stream()
                .filter(service -> !service.service().preDeploy() && !isPruned(service, expected))
                .toList();
        boolean held = HeldUpdates.onlyCanaries(services) || HeldUpdates.allPausedByUser(services);
        if (held && isAutomaticRollback(status, expected)) {
            return rolledBack(status);
        }
        if (held && !failedBeforeRollout(status, expected)) {
            return HeldUpdates.onlyCanaries(services)
                    ? brokenService(status, expected)
                            .orElseGet(() -> isUp(services, status)
                                    ? new Canary(HeldUpdates.describePaused(services))
                                    : new InProgress())
                    : new InProgress();
        }
        var faults = new ArrayList<Fault>();
        if (isAutomaticRollback(status, expected)) {
            faults.addAll(rolledBack(status).faults());
        }
        faults.addAll(stoppedRollouts(status));
        return new Failed(List.copyOf(faults));
    }

    private static RolledBack rolledBack(StackStatus status) {
        return new RolledBack(status.undone().map(List::<Fault>of).orElseGet(() -> stoppedRollouts(status)));
    }

    private static boolean isPruned(ServiceState service, Expectation expected) {
        return expected.stepsOf(service.name())
                .anyMatch(step -> step instanceof PlanStep.Remove
                        && step.subject().id().equals(service.service().id().value()));
    }

    /** Whether a pre-deploy command failed and the stack had no revision to roll back to. */
    private static boolean failedBeforeRollout(StackStatus status, Expectation expected) {
        return status.rollbackReason().isEmpty()
                && !expected.rollback()
                && status.services().stream()
                        .anyMatch(service -> service.service().preDeploy()
                                && Release.failure(service.service()).isPresent());
    }

    /** Returns whether the newer revision is the cluster's automatic rollback of the awaited revision. */
    private static boolean isAutomaticRollback(StackStatus status, Expectation expected) {
        return status.rollbackReason().isPresent() && status.stackRevision() == expected.stackRevision() + 1;
    }

    /** The manager watches for crashes only until the release settles, but the command also waits for every slot to serve. */
    private static Verdict settled(StackStatus status, Expectation expected) {
        Verdict verdict = settled(status);
        if (verdict instanceof Failed) {
            return verdict;
        }
        for (ServiceState service : status.services()) {
            if (expected.onlyRestarts(service.name()) && hasUnrecoveredSlot(status, service)) {
                return new Failed(List.of(new Fault.NotRecovered(service.name())));
            }
        }
        boolean undecided = !expected.planUnknown()
                && status.services().stream()
                        .anyMatch(service -> expected.changes(service.name()) && hasRelapsed(status, service));
        return brokenService(status, expected).orElse(undecided ? new InProgress() : verdict);
    }

    /** A replica that seemed to have recovered has crashed again. Its current run shows whether that is a loop. */
    private static boolean hasRelapsed(StackStatus status, ServiceState service) {
        return SlotHealth.isKeptRunning(service.spec())
                && SlotTasks.all(service.tasks()).stream()
                        .anyMatch(slotTasks -> slotTasks.newest().isHealthyInRotation()
                                && slotTasks.newest().attempts().total() >= Thresholds.CRASH_LOOP
                                && SlotHealth.isOnProbation(
                                        service.spec(), slotTasks, slotTasks.newest(), status.at()));
    }

    /** Names the first service that does not work, and for which waiting is pointless. */
    static Optional<Verdict> brokenService(StackStatus status, Expectation expected) {
        for (ServiceState service : status.services()) {
            ServiceVerdict verdict = service.verdict(status.nodes(), status.at());
            if (!isAwaited(service) || isPruned(service, expected) || !verdict.isBroken(status.at())) {
                continue;
            }
            return Optional.of(new Degraded(new Fault.Broken(
                    service.name(),
                    service.shortName(),
                    expected.changes(service.name()),
                    verdict instanceof ServiceVerdict.CrashLooping)));
        }
        return Optional.empty();
    }

    private static boolean isAwaited(ServiceState service) {
        return !service.service().removing()
                && !service.service().preDeploy()
                && service.spec().schedule().isEmpty();
    }

    /**
     * Returns the outcome when no rollout is in progress. It still checks that every slot is serving, because the
     * deploy may not have started a rollout at all.
     */
    private static Verdict settled(StackStatus status) {
        Optional<Fault> failed = Optional.empty();
        for (ServiceState service : status.services()) {
            if (!isAwaited(service)) {
                continue;
            }
            for (SlotView slot : SlotView.of(status, service)) {
                switch (slot.stage()) {
                    case DONE -> {}
                    case IN_PROGRESS -> {
                        return new InProgress();
                    }
                    case FAILED ->
                        failed = failed.or(() -> slot.task().map(task -> new Fault.TaskEnded(service.name(), task)));
                }
            }
        }
        return failed.<Verdict>map(fault -> new Failed(List.of(fault)))
                .orElseGet(() -> isUp(status.services(), status) ? new Converged() : new InProgress());
    }

    private static boolean isUp(List<ServiceState> services, StackStatus status) {
        return services.stream()
                .filter(Verdict::isAwaited)
                .allMatch(
                        service -> service.verdict(status.nodes(), status.at()).isUpOrIdle());
    }

    /** A retry settles when its replicas have recovered, or when it gives up on them. */
    private static boolean hasUnrecoveredSlot(StackStatus status, ServiceState service) {
        return !ProjectLifecycle.applies(service.spec())
                && SlotTasks.all(service.tasks()).stream()
                        .filter(slotTasks ->
                                slotTasks.isOccupied() && ServiceVerdict.isAwaited(slotTasks, status.nodes()))
                        .anyMatch(slotTasks -> SlotHealth.isOnProbation(
                                service.spec(), slotTasks, ServiceVerdict.currentTask(slotTasks), status.at()));
    }

    private static List<Fault> stoppedRollouts(StackStatus status) {
        List<Fault> faults = status.services().stream()
                .flatMap(service ->
                        stopCause(service)
                                .<Fault>map(cause -> new Fault.RolloutStopped(service.name(), cause))
                                .stream())
                .toList();
        return faults.isEmpty() ? List.of(new Fault.Abandoned()) : faults;
    }

    /** Why the service's rollout is paused or was rolled back. */
    private static Optional<RolloutCause> stopCause(ServiceState service) {
        return switch (service.service().progress()) {
            case Progress.Paused paused when service.service().stopped() -> Optional.of(afterStop(paused.cause()));
            case Progress.Paused paused -> Optional.of(paused.cause());
            case Progress.RolledBack rolledBack -> Optional.of(rolledBack.cause());
            case Progress.Rolling _, Progress.Settled _ -> Optional.empty();
        };
    }

    /** A stop leaves the stored cause of a held rollout as it is, although the stop is what fails the wait. */
    private static RolloutCause afterStop(RolloutCause cause) {
        if (cause instanceof RolloutCause.Interrupted(var duringRollback, var _, var rollbackCause)) {
            return new RolloutCause.Interrupted(duringRollback, /* serviceStopped= */ true, rollbackCause);
        }
        return cause instanceof RolloutCause.CanaryReady
                ? new RolloutCause.Interrupted(
                        /* duringRollback= */ false, /* serviceStopped= */ true, Optional.empty())
                : cause;
    }
}
