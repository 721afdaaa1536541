package io.stackctl.cli.progress;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.plan.Effect;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.Replicas;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import java.util.Optional;

/** How many replicas serve the version that an update or a rollback leads to. */
record RolloutCount(long reached, long desired, Progress.Direction direction) {
    /** Empty unless tasks are being replaced. A first start and scaling are also rollouts, but replace none. */
    static Optional<RolloutCount> of(StackStatus status, ServiceState service, Optional<PlanStep> step) {
        Optional<Progress.Direction> direction = switch (service.service().progress()) {
            case Progress.Rolling rolling -> Optional.of(rolling.direction());
            case Progress.Paused paused -> Optional.of(paused.direction());
            case Progress.Settled _, Progress.RolledBack _ -> Optional.empty();
        };
        var replicas = Replicas.of(service, status.nodes());
        // Commands without a plan, such as promote, continue an update.
        boolean replaces = step.orElse(null) instanceof PlanStep.Change change
                ? change.effect() instanceof Effect.TasksReplaced
                : replicas.outdated() > 0;
        return direction
                .filter(_ -> replaces && isCounted(service, replicas))
                .map(toward -> of(status, service, toward));
    }

    /** The final count of a planned replacement of tasks that no status showed while it ran. */
    static Optional<RolloutCount> ofUnseen(StackStatus status, ServiceState service, Expectation expected) {
        boolean replaces = PlannedChanges.step(service, expected).orElse(null) instanceof PlanStep.Change change
                && change.effect() instanceof Effect.TasksReplaced;
        if (!replaces || !isCounted(service, Replicas.of(service, status.nodes()))) {
            return Optional.empty();
        }
        Progress progress = service.service().progress();
        boolean rolledBack = progress instanceof Progress.RolledBack;
        // A canceled release leaves its services settled, although it has updated none.
        boolean settled = progress instanceof Progress.Settled && status.stackRevision() == expected.stackRevision();
        var direction = rolledBack || expected.rollback() ? Progress.Direction.BACK : Progress.Direction.FORWARD;
        return rolledBack || settled ? Optional.of(of(status, service, direction)) : Optional.empty();
    }

    private static boolean isCounted(ServiceState service, Replicas replicas) {
        return !service.spec().mode().job() && replicas.desired() > 0;
    }

    /** A replica counts once it serves. After a rollout, the tasks that it kept may still have an earlier version. */
    static RolloutCount of(StackStatus status, ServiceState service, Progress.Direction direction) {
        Progress progress = service.service().progress();
        boolean finished = progress instanceof Progress.Settled || progress instanceof Progress.RolledBack;
        var replicas = Replicas.of(
                service,
                status.nodes(),
                task -> task.serving() instanceof Serving.In
                        && (finished || task.version().equals(service.service().version())));
        return new RolloutCount(Math.min(replicas.updated(), replicas.desired()), replicas.desired(), direction);
    }

    String text() {
        return reached + " of " + desired + (direction == Progress.Direction.FORWARD ? " updated" : " rolled back");
    }
}
