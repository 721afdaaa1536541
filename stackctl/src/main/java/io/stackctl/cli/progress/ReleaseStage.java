package io.stackctl.cli.progress;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;

/** Where a service stands in the awaited plan. Until the plan reaches it, its progress is that of an earlier release. */
enum ReleaseStage {
    /** The plan changes the service, but only after the pre-deploy commands have succeeded. */
    HELD,
    /** The service follows the plan, which may itself be a rollback. */
    AS_PLANNED,
    /** The plan's change is being undone, or has been undone. */
    UNDONE;

    static ReleaseStage of(StackStatus status, ServiceState service, Expectation expected) {
        if (PlannedChanges.step(service, expected).orElse(null) instanceof PlanStep.Change
                && !hasStartedRollout(service.service(), expected)
                && predatesPreDeploy(status, service.service())) {
            return HELD;
        }
        return !expected.rollback() && goesBack(service.service().progress()) ? UNDONE : AS_PLANNED;
    }

    private static boolean hasStartedRollout(Service service, Expectation expected) {
        return service.progress() instanceof Progress.Rolling rolling
                && rolling.startPosition().revision().compareTo(expected.revision()) >= 0;
    }

    /** A deploy creates its pre-deploy jobs at once, and they outlast their commands. */
    private static boolean predatesPreDeploy(StackStatus status, Service service) {
        return status.services().stream()
                .map(ServiceState::service)
                .anyMatch(job -> job.preDeploy() && job.createdAt().isAfter(service.updatedAt()));
    }

    private static boolean goesBack(Progress progress) {
        return progress.isUnfinishedRollback() || progress instanceof Progress.RolledBack;
    }
}
