package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds failed deploys of stacks, and failed updates of single services. Such a problem is resolved when a later change
 * has succeeded.
 */
final class DeployProblems {
    private static final String KIND = "deploy-failed";

    private DeployProblems() {}

    static void find(ClusterState state, Problems found) {
        state.stacks().forEach(stack -> Release.of(state, stack).ifPresent(release -> find(release, found)));
        for (var service : state.services()) {
            if (!service.removing() && !service.preDeploy() && !(service.progress() instanceof Progress.Settled)) {
                find(state, service, found);
            }
        }
    }

    private static void find(Release release, Problems found) {
        var revision = release.revision();
        var id = release.stack().id().value();
        var name = release.stack().name();
        // Recognize an automatic rollback by its message, because a short history may not retain the failed revision.
        long before = revision.number() - 1;
        if (revision.restores().isPresent() && revision.message().startsWith("revision " + before + " failed")) {
            var message = revision.message();
            for (var service : release.services().toList()) {
                message = withTaskError(release.cluster(), service, message);
            }
            found.add(KIND, id, before, name, name, message);
        } else if (revision.result() != StackRevision.Result.SETTLED) {
            boolean failed = revision.result() == StackRevision.Result.FAILED;
            // A revision that waits for its pre-deploy commands has not updated any service yet, so do not blame it for
            // earlier failures.
            var cause = (failed ? release.owned() : revision.waits() ? Stream.<Service>empty() : release.services())
                    .flatMap(service -> (failed
                                    ? failure(service)
                                    : Release.failure(service).map(Progress.Paused::why))
                                    .map(reason -> ": service " + service.name() + ": "
                                            + withTaskError(release.cluster(), service, reason))
                                    .stream())
                    .findFirst();
            if (failed || cause.isPresent()) {
                found.add(
                        KIND,
                        id,
                        revision.number(),
                        name,
                        name,
                        "revision " + revision.number() + " failed" + cause.orElse(""));
            } else {
                found.addUnresolved(KIND, id);
            }
        }
    }

    private static void find(ClusterState state, Service service, Problems found) {
        // Skip one-off commands: the client that started one already gets its exit code.
        if (state.specs().get(service.spec()).flatMap(RunOnce::source).isPresent()) {
            return;
        }
        var id = service.id().value();
        var revision = Release.of(state, service).map(Release::revision);
        boolean inRelease = revision.filter(current -> current.result() != StackRevision.Result.SETTLED)
                .isPresent();
        boolean changedAlone = !inRelease
                && revision.map(current -> service.updatedAt().isAfter(current.at()))
                        .orElse(true);
        // A deploy that only restarts a project's exited tasks creates no revision and does not change the service's
        // update time, so detect its failure separately.
        boolean restartFailed = !inRelease
                && Release.failure(service).isPresent()
                && state.specs()
                        .get(service.spec())
                        .filter(ProjectLifecycle::applies)
                        .isPresent();
        var failure = failure(service).filter(_ -> changedAlone || restartFailed);
        if (failure.isPresent()) {
            found.add(
                    KIND,
                    id,
                    service.updatedAt().toEpochMilli(),
                    service.name(),
                    OwningStack.of(state, service),
                    withTaskError(state, service, failure.get()));
        } else if (inRelease || !(service.progress() instanceof Progress.RolledBack)) {
            found.addUnresolved(KIND, id);
        }
    }

    private static Optional<String> failure(Service service) {
        return switch (service.progress()) {
            case Progress.Paused _ -> Release.failure(service).map(Progress.Paused::why);
            case Progress.Rolling rolling ->
                rolling.why().filter(reason -> !reason.endsWith(Progress.RolledBack.ON_REQUEST));
            case Progress.RolledBack rolledBack -> Optional.of(rolledBack.why()).filter(_ -> rolledBack.failed());
            case Progress.Settled _ -> Optional.empty();
        };
    }

    /** Appends the failed task's error to a rollout's failure reason, which only names the task. */
    private static String withTaskError(ClusterState state, Service service, String reason) {
        return reason
                + state.tasks()
                        .of(service.id())
                        .values()
                        .filter(task -> task.phase().failure()
                                && reason.contains("task " + task.id().value()))
                        .max(Comparator.comparing(Task::born))
                        .map(task -> " (" + TaskFailureCause.of(task) + ")")
                        .orElse("");
    }
}
