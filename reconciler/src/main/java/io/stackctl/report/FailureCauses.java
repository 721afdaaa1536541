package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.report.ReleaseFacts.WitnessedTask;
import io.stackctl.rollout.ServiceVerdict;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Traces the faults of a release to their causes. */
final class FailureCauses {
    /** How much a stopped rollout says about the failure, the most first. */
    private enum Relevance {
        OWN_FAILURE,
        /** The service was rolled back or is a pre-deploy job, so its failure may belong to an earlier release. */
        POSSIBLY_EARLIER,
        HELD_BACK,
        /** The rollout only followed another service or a request. */
        CONSEQUENCE
    }

    private final ReleaseFacts facts;
    private final BlamedTasks tasks;
    private final List<Fault> faults;

    FailureCauses(ReleaseFacts facts, Verdict outcome) {
        this.facts = facts;
        this.tasks = new BlamedTasks(facts);
        this.faults = switch (outcome) {
            case Verdict.RolledBack(var found) -> found;
            case Verdict.Failed(var found) -> found;
            case Verdict.Degraded(var fault) -> List.of(fault);
            case Verdict.InProgress _ -> runningRollback(facts);
            case Verdict.Converged _, Verdict.Canary _, Verdict.Superseded _, Verdict.Removed _ -> List.of();
        };
    }

    private static List<Fault> runningRollback(ReleaseFacts facts) {
        StackStatus status = facts.status();
        if (status.rollbackReason().isPresent()
                && status.stackRevision() == facts.expected().stackRevision() + 1) {
            return List.of(new Fault.RevisionUndone(status.rollbackReason().get(), status.failedTask()));
        }
        return status.services().stream()
                .filter(service -> service.service().progress() instanceof Progress.Rolling)
                .flatMap(service -> undoneFailure(service).stream())
                .toList();
    }

    /** The causes of the release's failure, the first cause first. */
    List<FailureCause> ofRelease() {
        return wasUndone() ? List.of(cause(faults.getFirst())) : ranked(faults);
    }

    /** Why the automatic rollback failed or was refused. */
    Optional<FailureCause> ofRollback() {
        if (wasUndone()) {
            return ranked(faults.subList(1, faults.size())).stream().findFirst();
        }
        for (Fault fault : faults) {
            if (fault instanceof Fault.RolloutStopped(var service, RolloutCause.RollbackRefused refused)) {
                return Optional.of(FailureCause.withoutTask(
                        Optional.of(service), "cannot roll back: " + String.join("; ", refused.refusals())));
            }
        }
        return Optional.empty();
    }

    /** A task that fails although the release has not failed yet. */
    Optional<FailureCause> ofUnfinishedRelease() {
        return tasks.stillFailing().map(this::describe);
    }

    private boolean wasUndone() {
        return !faults.isEmpty() && faults.getFirst() instanceof Fault.RevisionUndone;
    }

    /** Consequences are left out unless nothing else is known. */
    private List<FailureCause> ranked(List<Fault> unsorted) {
        List<Fault> sorted = unsorted.stream()
                .sorted(Comparator.comparing(this::relevance).thenComparing(this::time))
                .toList();
        return Stream.concat(
                        sorted.stream().limit(1),
                        sorted.stream().skip(1).filter(fault -> relevance(fault) != Relevance.CONSEQUENCE))
                .map(this::cause)
                .toList();
    }

    private Relevance relevance(Fault fault) {
        if (!(fault instanceof Fault.RolloutStopped(var name, var cause))) {
            return Relevance.OWN_FAILURE;
        }
        if (isOwnFailure(cause)) {
            var service = service(name).service();
            return service.progress() instanceof Progress.Paused && !service.preDeploy()
                    ? Relevance.OWN_FAILURE
                    : Relevance.POSSIBLY_EARLIER;
        }
        return cause instanceof RolloutCause.DependencyFailed || cause instanceof RolloutCause.Interrupted
                ? Relevance.HELD_BACK
                : Relevance.CONSEQUENCE;
    }

    private static boolean isOwnFailure(RolloutCause cause) {
        return switch (cause) {
            case RolloutCause.TaskFailed _, RolloutCause.TasksNotStarted _, RolloutCause.RollbackRefused _ -> true;
            case RolloutCause.Unrecognized(var _, boolean requested) -> !requested;
            case RolloutCause.DependencyFailed _,
                    RolloutCause.OtherServiceFailed _,
                    RolloutCause.CanaryReady _,
                    RolloutCause.Interrupted _,
                    RolloutCause.RollbackRequested _,
                    RolloutCause.ReleaseFailed _,
                    RolloutCause.ReleaseCanceled _ -> false;
        };
    }

    private Instant time(Fault fault) {
        if (!(fault instanceof Fault.RolloutStopped stopped)) {
            return facts.status().at();
        }
        return switch (service(stopped.service()).service().progress()) {
            case Progress.Paused paused -> paused.at();
            case Progress.RolledBack rolledBack -> rolledBack.at();
            case Progress.Rolling _, Progress.Settled _ -> facts.status().at();
        };
    }

    private FailureCause cause(Fault fault) {
        return switch (fault) {
            case Fault.RolloutStopped(var name, var cause) -> ofRollout(service(name), cause);
            case Fault.RevisionUndone undone -> ofUndoneRevision(undone);
            case Fault.TaskEnded(var name, var task) -> TaskFailureSummary.of(task, service(name), facts);
            case Fault.NotRecovered(var name) -> {
                ServiceState service = service(name);
                Optional<Task> task = service.tasks().stream()
                        .filter(other -> other.phase().failure())
                        .max(Comparator.comparing(Task::creationOrder));
                String summary = service.shortName() + " did not recover with a new attempt";
                yield new FailureCause(Optional.of(name), summary, task, List.of());
            }
            case Fault.Broken broken -> ofBrokenService(service(broken.service()));
            case Fault.Abandoned _ ->
                FailureCause.withoutTask(
                        Optional.empty(), "a service was removed or rolled back before the release finished");
        };
    }

    private FailureCause ofRollout(ServiceState service, RolloutCause cause) {
        if (cause instanceof RolloutCause.RollbackRefused refused) {
            return ofRollout(service, refused.failure());
        }
        if (!isOwnFailure(cause)) {
            return ofService(service, cause.text());
        }
        return cause.failedTask()
                .flatMap(tasks::named)
                .or(() -> tasks.latestFailure(service))
                .map(this::describe)
                .orElseGet(() -> ofService(
                        service,
                        cause.failedTask().isPresent()
                                ? "a new task failed, and is no longer in the task history"
                                : cause.text()));
    }

    private FailureCause ofUndoneRevision(Fault.RevisionUndone undone) {
        Instant undoneAt = facts.history()
                .flatMap(Stack::current)
                .map(revision -> revision.at())
                .orElse(Instant.MIN);
        Optional<Fault> stopped = facts.status().services().stream()
                .flatMap(
                        service -> undoneFailure(service)
                                .filter(fault -> service.service().preDeploy()
                                        || !time(fault).isBefore(undoneAt))
                                .stream())
                .findFirst();
        return undone.failedTask()
                .flatMap(tasks::named)
                .map(this::describe)
                .or(() -> stopped.map(this::cause))
                .or(() -> tasks.firstWitnessed().map(this::describe))
                .orElseGet(() -> FailureCause.withoutTask(Optional.empty(), undone.reason()));
    }

    /** The service's own failure, if that has led to a rollback or has canceled a release. */
    private static Optional<Fault> undoneFailure(ServiceState service) {
        Optional<RolloutCause> cause = switch (service.service().progress()) {
            case Progress.Rolling rolling -> rolling.cause();
            case Progress.RolledBack rolledBack -> Optional.of(rolledBack.cause());
            case Progress.Paused _ ->
                Release.failure(service.service())
                        .filter(_ -> service.service().preDeploy())
                        .map(Progress.Paused::cause);
            case Progress.Settled _ -> Optional.empty();
        };
        return cause.filter(FailureCauses::isOwnFailure).map(own -> new Fault.RolloutStopped(service.name(), own));
    }

    private FailureCause ofBrokenService(ServiceState service) {
        StackStatus status = facts.status();
        ServiceVerdict verdict = service.verdict(status.nodes(), status.at());
        if (verdict instanceof ServiceVerdict.CrashLooping(var _, var lastExit) && lastExit.isPresent()) {
            return TaskFailureSummary.of(lastExit.get(), service, facts);
        }
        if (verdict instanceof ServiceVerdict.Blocked(var task)
                && (task.phase().failure() || task.status().unhealthy())) {
            return TaskFailureSummary.of(task, service, facts);
        }
        ServiceHealth health = ServiceHealth.of(service, status.nodes(), status.at());
        return ofService(service, health.reason().isEmpty() ? health.state().text() : health.reason());
    }

    private static FailureCause ofService(ServiceState service, String text) {
        return FailureCause.withoutTask(Optional.of(service.name()), service.shortName() + ": " + text);
    }

    private FailureCause describe(WitnessedTask failed) {
        return TaskFailureSummary.of(failed.task(), failed.service(), facts);
    }

    /** A service that is being removed can share its name with its successor. */
    private ServiceState service(String name) {
        return facts.status().services().stream()
                .filter(service -> service.name().equals(name))
                .min(Comparator.comparing(service -> service.service().removing()))
                .orElseThrow();
    }
}
