package io.stackctl.cli.progress;

import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.client.state.StackStatus;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.plan.PlanStep;
import io.stackctl.release.Release;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The outcome of a deploy, or {@link InProgress} while it has none. */
public sealed interface Verdict {
    record InProgress() implements Verdict {}

    record Converged() implements Verdict {}

    record RolledBack(String reason) implements Verdict {}

    /** The canary tasks run the new version and are serving; the other tasks wait for promotion. */
    record Canary(String summary) implements Verdict {}

    /** The deploy failed and the stack stays as it is. */
    record Failed(String reason) implements Verdict {}

    /** A newer deploy replaced this deploy. */
    record Superseded(long newerRevision) implements Verdict {}

    /** The stack was removed during the wait. */
    record Removed() implements Verdict {}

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
                !newer && (expected.rollback() || !expected.changed())
                        ? settled(status)
                        : new RolledBack(status.rollbackReason()
                                .map(TaskDescriptions::oneLine)
                                .orElseGet(() -> failureReason(status)));
            case ROLLING ->
                replaced && !isRollingBack(status) ? new Superseded(status.stackRevision()) : new InProgress();
            case PAUSED -> replaced ? new Superseded(status.stackRevision()) : paused(status, expected);
            case SETTLED -> newer ? new Superseded(status.stackRevision()) : settled(status);
        };
    }

    /** Whether every slot of the service is serving, regardless of the outcome of its last rollout. */
    static Verdict ofTasks(ServiceState service, List<Node> nodes, Instant now) {
        return settled(new StackStatus(
                Revision.ZERO, "", StackPhase.SETTLED, 0, List.of(service), nodes, now, Optional.empty()));
    }

    private static Verdict paused(StackStatus status, Expectation expected) {
        // A pre-deploy job of an earlier deploy, or a service that this deploy prunes, does not affect the outcome.
        var services = status.services().stream()
                .filter(service -> !service.service().preDeploy() && !isPruned(service, expected))
                .toList();
        boolean held = HeldUpdates.onlyCanaries(services) || HeldUpdates.allPausedByUser(services);
        if (held && isAutomaticRollback(status, expected)) {
            return new RolledBack(
                    TaskDescriptions.oneLine(status.rollbackReason().orElseThrow()));
        }
        if (held && !failedBeforeRollout(status, expected)) {
            return HeldUpdates.onlyCanaries(services)
                    ? new Canary(HeldUpdates.describePaused(services))
                    : new InProgress();
        }
        var originalFailure = status.rollbackReason().filter(_ -> isAutomaticRollback(status, expected));
        return new Failed(originalFailure
                        .map(failure -> TaskDescriptions.oneLine(failure) + "; while rolling back: ")
                        .orElse("")
                + failureReason(status));
    }

    private static boolean isPruned(ServiceState service, Expectation expected) {
        return expected.steps().stream()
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

    private static boolean isRollingBack(StackStatus status) {
        return status.services().stream()
                .anyMatch(service -> service.service().progress() instanceof Progress.Rolling rolling
                        && rolling.direction() == Progress.Direction.BACK);
    }

    /**
     * Returns the outcome when no rollout is in progress. It still checks that every slot is serving, because the
     * deploy may not have started a rollout at all.
     */
    private static Verdict settled(StackStatus status) {
        Optional<String> failed = Optional.empty();
        for (ServiceState service : status.services()) {
            if (service.service().removing()
                    || service.service().preDeploy()
                    || service.spec().schedule().isPresent()) {
                continue;
            }
            for (SlotView slot : SlotView.of(status, service)) {
                switch (slot.stage()) {
                    case DONE -> {}
                    case IN_PROGRESS -> {
                        return new InProgress();
                    }
                    case FAILED ->
                        failed = failed.or(() -> slot.task()
                                .map(task -> "service " + service.shortName() + ": " + slot.label(status.nodes()) + ": "
                                        + TaskDescriptions.failure(task)));
                }
            }
        }
        return failed.<Verdict>map(Failed::new).orElseGet(Converged::new);
    }

    private static String failureReason(StackStatus status) {
        List<String> reasons = status.services().stream()
                .flatMap(service -> failureReason(service).stream())
                .toList();
        return reasons.isEmpty()
                ? "a service was removed or rolled back before the release finished"
                : String.join("; ", reasons);
    }

    private static Optional<String> failureReason(ServiceState service) {
        String name = "service " + service.shortName() + ": ";
        return switch (service.service().progress()) {
            case Progress.Paused paused -> Optional.of(name + TaskDescriptions.oneLine(paused.why()));
            case Progress.RolledBack rolledBack -> Optional.of(name + TaskDescriptions.oneLine(rolledBack.why()));
            case Progress.Rolling _, Progress.Settled _ -> Optional.empty();
        };
    }
}
