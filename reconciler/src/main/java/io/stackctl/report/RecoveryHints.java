package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.UpgradedStorage;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.release.Rollbacks;
import io.stackctl.rollout.Evictions;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that get a stack out of trouble, the safest first. */
public final class RecoveryHints {
    private RecoveryHints() {}

    /** For an unfinished release or manual update. */
    public static List<NextStep> ofRollouts(Stack stack, List<ServiceState> services) {
        StackRevision current = stack.current().orElse(null);
        if (current == null) {
            return List.of();
        }
        Optional<StackRevision> converged = AcceptedRevisions.rollbackTarget(stack)
                .filter(_ -> services.stream().anyMatch(service -> isSpared(current, service)));
        if (current.result() == StackRevision.Result.PAUSED && converged.isPresent()) {
            return List.of(new NextStep(
                    "Deploy a fix, or roll everything back with", Rollbacks.command(stack, converged.get())));
        }
        Optional<Long> target = Rollbacks.unfinishedTarget(stack);
        if (target.isPresent()) {
            return ofRollback(stack, current, target.get());
        }
        if (current.result() != StackRevision.Result.SETTLED
                && stack.settledBefore().isPresent()) {
            return List.of(new NextStep("Roll back with", "stackctl rollback " + stack.name()));
        }
        return services.stream()
                .map(ServiceState::service)
                .filter(service -> isUpdating(service) && !current.specs().contains(service.spec()))
                .map(service -> serviceRollback(service.name()))
                .toList();
    }

    /** Whether a plain {@code rollback} may leave the failed service as it is, because the default one has, or its data is at risk. */
    private static boolean isSpared(StackRevision current, ServiceState service) {
        Progress.Paused paused = Release.failure(service.service()).orElse(null);
        if (paused == null
                || paused.isPausedRollback()
                || service.service().preDeploy()
                || current.origin() instanceof RevisionOrigin.DockerApi) {
            return false;
        }
        return (paused.cause() instanceof RolloutCause.RollbackRefused
                        && current.onFailure().isEmpty()
                        && service.spec().update().onFailureUnset())
                || current.restores().isPresent()
                || service.previousSpec()
                        .filter(earlier -> UpgradedStorage.isWrittenBy(
                                service.tasks().stream()
                                        .filter(task -> task.version()
                                                .equals(service.service().version()))
                                        .toList(),
                                service.spec(),
                                earlier))
                        .isPresent();
    }

    static NextStep serviceRollback(String service) {
        return new NextStep("Roll back with", "stackctl service rollback " + service);
    }

    private static List<NextStep> ofRollback(Stack stack, StackRevision current, long target) {
        var steps = new ArrayList<NextStep>();
        if (current.result() == StackRevision.Result.PAUSED) {
            steps.add(new NextStep(
                    "Try the rollback to revision " + target + " again with", "stackctl rollback " + stack.name()));
            AcceptedRevisions.rollbackTarget(stack)
                    .filter(left -> left.number() != target && left.result() == StackRevision.Result.SETTLED)
                    .ifPresent(left -> steps.add(new NextStep(
                            "To give it up and return to revision " + left.number() + ", run",
                            "stackctl abort " + stack.name())));
        }
        return steps;
    }

    /** For replicas that get no further attempt by themselves. */
    public static List<NextStep> ofEndedTasks(StackStatus status) {
        return status.services().stream()
                .filter(service -> !service.service().preDeploy()
                        && !service.service().removing()
                        && SlotHealth.isLongRunning(service.spec())
                        && Rollbacks.direction(service.service()).isEmpty())
                .filter(service ->
                        service.verdict(status.nodes(), status.at()) instanceof ServiceVerdict.Blocked(var task)
                                && !task.alive())
                .map(service -> new NextStep("Start it again with", "stackctl " + startArguments(service, status)))
                .toList();
    }

    private static String startArguments(ServiceState service, StackStatus status) {
        return service.evictedTask(status.nodes(), status.at()).isPresent()
                ? Evictions.startArguments(service.spec())
                : "restart " + service.name();
    }

    /** Whether the service has an unfinished update that can be rolled back. */
    public static boolean isUpdating(Service service) {
        return Rollbacks.direction(service).equals(Optional.of(Progress.Direction.FORWARD))
                && service.previous().isPresent();
    }
}
