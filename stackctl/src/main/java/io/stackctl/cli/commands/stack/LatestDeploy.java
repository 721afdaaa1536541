package io.stackctl.cli.commands.stack;

import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Subject;
import io.stackctl.release.Release;
import io.stackctl.report.Expectation;
import io.stackctl.report.ServiceState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Reconstructs from a stack's history what its latest deploy, rollback or abort waits for. */
record LatestDeploy(Stack stack, List<ServiceState> services) {
    /** An automatic rollback is the outcome of the revision before it. */
    long number() {
        return stack.current()
                .map(current -> current.origin() instanceof RevisionOrigin.AutomaticRollback
                        ? current.number() - 1
                        : current.number())
                .orElse(0L);
    }

    /** The plan is not stored, so every service counts as changed. {@code now} is the cluster's revision. */
    Expectation expectation(Revision now) {
        boolean rollback = revision().flatMap(StackRevision::restores).isPresent();
        return new Expectation(
                start(now), number(), /* changed= */ true, removals(), List.of(), rollback, /* planUnknown= */ true);
    }

    /** Without the plan, leaving services out could hide a failure that was not rolled back. */
    List<String> skippedServices() {
        if (stack.current()
                .filter(current -> current.result() == StackRevision.Result.FAILED)
                .isPresent()) {
            return List.of();
        }
        return revision().map(revision -> revision.origin().skippedServices()).orElse(List.of());
    }

    private Optional<StackRevision> revision() {
        return stack.revisions().stream()
                .filter(revision -> revision.number() == number())
                .findFirst();
    }

    /** Unless the deploy has succeeded, progress starts at its first task, so that earlier failures are shown with their logs. */
    private Revision start(Revision now) {
        Instant deployedAt = revision()
                .filter(revision -> revision.result() != StackRevision.Result.SETTLED)
                .map(StackRevision::at)
                .orElse(Instant.MAX);
        return services.stream()
                .flatMap(service -> service.tasks().stream())
                .filter(task -> !task.createdAt().isBefore(deployedAt))
                .map(task -> task.creationOrder().revision())
                .reduce(now, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    private List<PlanStep> removals() {
        return services.stream()
                .map(ServiceState::service)
                .filter(this::isPruned)
                .map(service -> new Subject(
                        ObjectKind.SERVICE, service.name(), service.id().value()))
                .<PlanStep>map(subject -> new PlanStep.Remove(subject, 0, PlanStep.Remove.Reason.PRUNED))
                .toList();
    }

    private boolean isPruned(Service service) {
        return !service.preDeploy()
                && revision()
                        .filter(revision -> Release.key(revision, service.id()).isEmpty())
                        .isPresent();
    }
}
