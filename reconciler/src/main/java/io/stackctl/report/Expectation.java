package io.stackctl.report;

import io.stackctl.cluster.Revision;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import java.util.List;
import java.util.stream.Stream;

/**
 * The change that a command waits for.
 *
 * @param revision the cluster revision of the change; a status with a lower revision does not reflect the deploy yet
 * @param stackRevision the stack revision that the deploy created, or the existing one if nothing changed
 * @param changed whether the deploy changed anything
 * @param steps the steps of the deploy's plan
 * @param uncheckedServices services whose registry could not be checked for a newer image
 * @param rollback whether a rollback was requested, so that having rolled back counts as success
 * @param planUnknown whether the reply was to a retry, so that any service may have changed
 */
public record Expectation(
        Revision revision,
        long stackRevision,
        boolean changed,
        List<PlanStep> steps,
        List<String> uncheckedServices,
        boolean rollback,
        boolean planUnknown) {
    public Expectation {
        steps = IndexedSteps.of(steps);
    }

    public Expectation(Revision revision, long stackRevision, boolean changed, List<PlanStep> steps) {
        this(revision, stackRevision, changed, steps, List.of(), false, false);
    }

    /** The plan's steps for the service of that name. */
    public Stream<PlanStep> stepsOf(String service) {
        return IndexedSteps.of(steps).named(service).stream()
                .filter(step -> step.subject().kind() == ObjectKind.SERVICE);
    }

    /** Whether the plan creates or changes the service. */
    public boolean changes(String service) {
        return planUnknown
                || stepsOf(service)
                        .anyMatch(step -> step instanceof PlanStep.Create || step instanceof PlanStep.Change);
    }

    public boolean onlyRestarts(String service) {
        return stepsOf(service).anyMatch(PlanStep::onlyRestarts);
    }

    /** Returns a copy for a requested rollback. */
    public Expectation forRollback() {
        return new Expectation(revision, stackRevision, changed, steps, uncheckedServices, true, planUnknown);
    }

    /** Expects what the status already shows, for a reader that has changed nothing. */
    public static Expectation ofCurrent(StackStatus status) {
        boolean undone = status.rollbackReason().isPresent();
        return new Expectation(status.revision(), status.stackRevision() - (undone ? 1 : 0), undone, List.of());
    }

    /**
     * Returns the message for a deploy that changes nothing. It mentions images that could not be checked, because they
     * may have changed.
     */
    public static String unchangedMessage(List<String> uncheckedServices) {
        return uncheckedServices.isEmpty()
                ? "nothing to change"
                : "no known changes: could not check the image of " + TaskDescriptions.joinNames(uncheckedServices);
    }
}
