package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.Release;
import io.stackctl.release.RunTemplates;
import io.stackctl.report.FailureCause;
import io.stackctl.report.FailureCauses;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.ReleaseReport;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Optional;

/**
 * Finds failed deploys of stacks, and failed updates of single services. Each check has three possible results: it
 * reports a problem, it keeps an earlier problem open until the current change has succeeded, or it records nothing,
 * which resolves an earlier problem.
 */
final class DeployProblems {
    private static final ProblemKind KIND = ProblemKind.DEPLOY_FAILED;

    private final ClusterState state;
    private final Problems found;

    private DeployProblems(ClusterState state, Problems found) {
        this.state = state;
        this.found = found;
    }

    static void find(ClusterState state, Problems found) {
        var problems = new DeployProblems(state, found);
        for (Stack stack : state.stacks()) {
            Release.of(state, stack).ifPresent(problems::checkRelease);
        }
        for (Service service : state.services()) {
            problems.checkService(service);
        }
    }

    private void checkRelease(Release release) {
        StackRevision revision = release.revision();
        StackRevision lastDeploy =
                RunTemplates.beforeRuns(state, release.stack()).current().orElseThrow();
        // The history may be too short to retain the failed revision, so the rollback stands in for it.
        if (lastDeploy.origin() instanceof RevisionOrigin.AutomaticRollback) {
            reportRollback(release.stack(), lastDeploy);
            return;
        }
        if (revision.result() == StackRevision.Result.SETTLED) {
            return;
        }
        Optional<Service> culprit = failedService(release);
        String message = "revision " + revision.number() + " failed";
        if (culprit.isPresent()) {
            String failure = describeFailure(ReleaseFacts.of(state, release.stack()), culprit.get());
            report(release.stack(), revision.number(), message + ": " + failure);
        } else if (revision.result() == StackRevision.Result.FAILED) {
            report(release.stack(), revision.number(), message);
        } else {
            found.addUnresolved(KIND, release.stack().id().value());
        }
    }

    /** The first service whose failure counts against the release. */
    private static Optional<Service> failedService(Release release) {
        if (release.revision().result() == StackRevision.Result.FAILED) {
            var facts = ReleaseFacts.of(release.cluster(), release.stack());
            return release.owned()
                    .filter(service -> hasFailed(service) && !facts.failedInEarlierRelease(service))
                    .findFirst();
        }
        // A revision that waits for its pre-deploy commands has not updated any service, so failures predate it.
        if (release.revision().awaitsPreDeploy()) {
            return Optional.empty();
        }
        return release.services().filter(DeployProblems::isPausedByFailure).findFirst();
    }

    private void reportRollback(Stack stack, StackRevision rollback) {
        var facts = ReleaseFacts.of(state, stack);
        long failed = rollback.number() - 1;
        String notes = rollback.origin()
                .rollback()
                .map(RevisionOrigin.AutomaticRollback::notes)
                .orElse("");
        String outcome = switch (rollback.result()) {
            case ROLLING -> " failed and is being rolled back";
            case PAUSED, FAILED -> " failed, and its rollback has stopped";
            case SETTLED, SUPERSEDED -> " failed and was rolled back";
        };
        String failure = new FailureCauses(facts)
                .undoneBy(stack, rollback)
                .map(cause -> ": " + describe(facts, cause))
                .orElse("");
        report(stack, failed, "revision " + failed + outcome + failure + (notes.isEmpty() ? "" : "; " + notes));
    }

    private void report(Stack stack, long failedRevision, String message) {
        var remedy = Remedy.of("correct the cause, and deploy a new revision");
        found.add(new Problem(
                        KIND, stack.id().value(), Problem.Severity.WARNING, stack.name(), stack.name(), message, remedy)
                .withOccurrence(failedRevision));
    }

    private void checkService(Service service) {
        if (service.progress() instanceof Progress.Settled
                || service.removing()
                || service.preDeploy()
                || isOneOffCommand(service)) {
            return;
        }
        String id = service.id().value();
        Optional<StackRevision> revision = Release.of(state, service).map(Release::revision);
        if (revision.isPresent() && revision.get().result() != StackRevision.Result.SETTLED) {
            // A failure during a release is reported for the stack.
            found.addUnresolved(KIND, id);
            return;
        }
        boolean changedAlone =
                revision.isEmpty() || service.updatedAt().isAfter(revision.get().at());
        if ((changedAlone && hasFailed(service)) || isFailedProjectRestart(service)) {
            found.add(new Problem(
                            KIND,
                            id,
                            Problem.Severity.WARNING,
                            service.name(),
                            OwningStack.of(state, service),
                            describeFailure(ReleaseFacts.of(state, service), service),
                            Remedy.of("correct the cause, and update the service again"))
                    .withOccurrence(service.updatedAt().toEpochMilli()));
            return;
        }
        boolean rolloutEnded = service.progress() instanceof Progress.RolledBack;
        if (!rolloutEnded) {
            found.addUnresolved(KIND, id);
        }
    }

    /** The client that started a one-off command gets its exit code, so its failure needs no report. */
    private boolean isOneOffCommand(Service service) {
        return state.specs().get(service.spec()).flatMap(RunOnce::source).isPresent();
    }

    /** A deploy that only restarts a project's exited tasks changes neither the revision nor the service's update time. */
    private boolean isFailedProjectRestart(Service service) {
        return isPausedByFailure(service)
                && state.specs()
                        .get(service.spec())
                        .filter(ProjectLifecycle::applies)
                        .isPresent();
    }

    private static boolean isPausedByFailure(Service service) {
        return Release.failure(service).isPresent();
    }

    /** Whether the service is paused, rolling back or rolled back although no user asked for that. */
    private static boolean hasFailed(Service service) {
        return switch (service.progress()) {
            case Progress.Paused paused -> !paused.userRequested();
            case Progress.Rolling rolling ->
                rolling.cause().isPresent() && !rolling.cause().get().isRequested();
            case Progress.RolledBack rolledBack -> rolledBack.failed();
            case Progress.Settled _ -> false;
        };
    }

    private static String describeFailure(ReleaseFacts facts, Service service) {
        return facts.status().services().stream()
                .filter(listed -> listed.service().id().equals(service.id()))
                .findFirst()
                .flatMap(new FailureCauses(facts)::ofService)
                .map(cause -> describe(facts, cause))
                .orElse("service " + service.name());
    }

    /** The cause, and what its service serves now. A check's or hook's output is left out, because it may be secret. */
    private static String describe(ReleaseFacts facts, FailureCause cause) {
        return cause.summaryWithoutOutput()
                + ReleaseReport.of(facts).serving().stream()
                        .filter(replicas -> cause.service().equals(Optional.of(replicas.service())))
                        .findFirst()
                        .map(replicas -> (replicas.isDown() ? "; " : "; serving: ") + replicas.text())
                        .orElse("");
    }
}
