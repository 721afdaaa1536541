package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.plan.PlanStep;
import io.stackctl.view.StackPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Reduces a stack's status to what decides the outcome of a partial deploy. */
public final class PartialStatus {
    private PartialStatus() {}

    /** {@code skipped} has the full names of the services that the deploy left as they were. */
    public static StackStatus of(StackStatus status, List<String> skipped, Expectation expected) {
        var included = new ArrayList<ServiceState>();
        var skippedNames = new TreeSet<>(skipped);
        var outside = new ArrayList<ServiceState>();
        boolean pausedOutside = false;
        for (ServiceState service : status.services()) {
            // A pre-deploy job can have the name of a skipped service that was never deployed.
            if (!skippedNames.contains(service.name())
                    || service.service().preDeploy()
                    || keepsReleaseOpen(service.service())) {
                included.add(service);
            } else {
                outside.add(service);
                pausedOutside |= service.service().progress() instanceof Progress.Paused;
            }
        }
        StackPhase phase = status.phase();
        if (phase == StackPhase.PAUSED
                && included.stream().noneMatch(service -> explainsPause(service.service(), status, expected))) {
            if (pausedOutside) {
                phase = status.rollbackReason().isPresent() ? StackPhase.ROLLED_BACK : StackPhase.SETTLED;
            } else {
                // A skipped service was rolled back and failed the release, so the outcome must name it.
                outside.stream()
                        .filter(service -> service.service().progress() instanceof Progress.RolledBack)
                        .forEach(included::add);
            }
        }
        return new StackStatus(
                status.revision(),
                status.name(),
                phase,
                status.stackRevision(),
                included,
                status.nodes(),
                status.at(),
                status.rollbackReason(),
                status.rollback());
    }

    private static boolean keepsReleaseOpen(Service service) {
        return service.progress() instanceof Progress.Rolling
                || service.canary().isPresent();
    }

    private static boolean explainsPause(Service service, StackStatus status, Expectation expected) {
        boolean notUndone = expected.changed() && status.rollbackReason().isEmpty();
        return switch (service.progress()) {
            case Progress.Paused _ -> !service.removing() && (!service.preDeploy() || notUndone);
            case Progress.RolledBack _ -> notUndone && isChangedBy(expected, service);
            case Progress.Rolling _, Progress.Settled _ -> false;
        };
    }

    private static boolean isChangedBy(Expectation expected, Service service) {
        return expected.stepsOf(service.name())
                .anyMatch(step -> step instanceof PlanStep.Change
                        && step.subject().id().equals(service.id().value()));
    }
}
