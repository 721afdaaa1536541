package io.stackctl.cli.progress;

import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.client.state.StackStatus;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.history.AcceptedRevisions;
import io.stackctl.release.rollback.Rollbacks;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that get a stack out of trouble, the safest first. */
public final class RecoveryHints {
    private RecoveryHints() {}

    /** For an unfinished release or manual update. */
    public static List<String> ofRollouts(Stack stack, List<ServiceState> services) {
        StackRevision current = stack.current().orElse(null);
        if (current == null) {
            return List.of();
        }
        Optional<Long> target = Rollbacks.unfinishedTarget(stack);
        if (target.isPresent()) {
            return ofRollback(stack, current, target.get());
        }
        if (current.result() != StackRevision.Result.SETTLED
                && stack.settledBefore().isPresent()) {
            return List.of("Roll back with: stackctl rollback " + stack.name());
        }
        return services.stream()
                .map(ServiceState::service)
                .filter(service -> isUpdating(service) && !current.services().containsValue(service.spec()))
                .map(service -> "Roll back with: stackctl service rollback " + service.name())
                .toList();
    }

    private static List<String> ofRollback(Stack stack, StackRevision current, long target) {
        var steps = new ArrayList<String>();
        if (current.result() == StackRevision.Result.PAUSED) {
            steps.add("Try the rollback to revision " + target + " again with: stackctl rollback " + stack.name());
            AcceptedRevisions.rollbackTarget(stack)
                    .filter(left -> left.number() != target && left.result() == StackRevision.Result.SETTLED)
                    .ifPresent(left -> steps.add("To give it up and return to revision " + left.number()
                            + ", run: stackctl abort " + stack.name()));
        }
        return steps;
    }

    /** For replicas that get no further attempt by themselves. */
    public static List<String> ofEndedTasks(StackStatus status) {
        return status.services().stream()
                .filter(service -> !service.service().preDeploy()
                        && !service.service().removing()
                        && SlotHealth.isLongRunning(service.spec())
                        && Rollbacks.direction(service.service()).isEmpty())
                .filter(service ->
                        service.verdict(status.nodes(), status.at()) instanceof ServiceVerdict.Blocked(var task)
                                && !task.alive())
                .map(service -> "Start it again with: stackctl restart " + service.name())
                .toList();
    }

    /** Whether the service has an unfinished update that can be rolled back. */
    public static boolean isUpdating(Service service) {
        return Rollbacks.direction(service).equals(Optional.of(Progress.Direction.FORWARD))
                && service.previous().isPresent();
    }
}
