package io.stackctl.report;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Rollbacks;
import io.stackctl.report.ReleaseFacts.WitnessedTask;
import io.stackctl.rollout.ServiceVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Traces the faults of a release, and the failures that services and revisions record, to their causes. */
public final class FailureCauses {
    /** In these states, the reason is why the rollout stopped. */
    private static final List<ServiceHealth.State> ROLLOUT_FAILURES = List.of(
            ServiceHealth.State.FAILED_TO_START,
            ServiceHealth.State.UPDATE_FAILED,
            ServiceHealth.State.ROLLBACK_FAILED,
            ServiceHealth.State.ROLLING_BACK,
            ServiceHealth.State.ROLLED_BACK);

    /** How much a stopped rollout says about the failure, the most first. */
    private enum Relevance {
        OWN_FAILURE,
        /** The service was rolled back or is a pre-deploy job, so its failure no longer holds up the stack. */
        UNDONE_FAILURE,
        HELD_BACK,
        /** The rollout only followed another service or a request. */
        CONSEQUENCE
    }

    private final ReleaseFacts facts;
    private final BlamedTasks tasks;
    private final List<Fault> faults;
    private final Map<String, List<ServiceState>> servicesByName = new TreeMap<>();

    public FailureCauses(ReleaseFacts facts) {
        this(facts, Verdict.of(facts.status(), facts.expected(), facts.history()));
    }

    FailureCauses(ReleaseFacts facts, Verdict outcome) {
        this.facts = facts;
        this.tasks = new BlamedTasks(facts.status().services(), facts.witnessed());
        facts.status()
                .services()
                .forEach(service -> servicesByName
                        .computeIfAbsent(service.name(), _ -> new ArrayList<>())
                        .add(service));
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
            return List.of(status.undone().orElseThrow());
        }
        return status.services().stream()
                .filter(service -> service.service().progress() instanceof Progress.Rolling
                        && !facts.failedInEarlierRelease(service.service()))
                .flatMap(service -> recordedCause(service)
                        .filter(FailureCauses::isOwnFailure)
                        .<Fault>map(cause -> new Fault.RolloutStopped(service.name(), cause))
                        .stream())
                .toList();
    }

    /** The causes of the release's failure, the first cause first. */
    List<FailureCause> ofRelease() {
        if (wasUndone()) {
            return List.of(cause(faults.getFirst()));
        }
        List<Fault> own = faults.stream().filter(fault -> !isEarlier(fault)).toList();
        return own.isEmpty() && !faults.isEmpty()
                ? List.of(FailureCause.withoutTask(Optional.empty(), StoredCauses.UNKNOWN))
                : ranked(own);
    }

    private boolean isEarlier(Fault fault) {
        return fault instanceof Fault.RolloutStopped stopped
                && facts.failedInEarlierRelease(service(stopped.service()).service());
    }

    private boolean stoppedRollback(Fault fault) {
        return fault instanceof Fault.RolloutStopped stopped
                && service(stopped.service()).service().progress().isPausedRollback();
    }

    /** Why the automatic rollback failed or was refused. */
    Optional<FailureCause> ofRollback() {
        if (wasUndone()) {
            return ranked(faults.stream().filter(this::stoppedRollback).toList()).stream()
                    .findFirst();
        }
        for (Fault fault : faults) {
            if (fault instanceof Fault.RolloutStopped(var name, var cause)
                    && abandonedSpec(service(name)).isPresent()) {
                return Optional.of(ofRollout(service(name), cause));
            }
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

    public static boolean explains(ServiceHealth health) {
        return ROLLOUT_FAILURES.contains(health.state()) && health.level() != ServiceHealth.Level.BUSY;
    }

    /** The reason to show beside the service's state. Scripts read {@link ServiceHealth#reason} instead. */
    public String reason(ServiceState service, ServiceHealth health) {
        return explains(health) && !facts.failedInEarlierRelease(service.service())
                ? ofService(service).map(FailureCause::summary).orElse(health.reason())
                : health.reason();
    }

    /** Why the service's rollout is paused, is rolling back or was rolled back. */
    public Optional<FailureCause> ofService(ServiceState service) {
        return recordedCause(service).map(cause -> withRefusals(ofUpdate(service, cause), cause));
    }

    private static Optional<RolloutCause> recordedCause(ServiceState service) {
        return switch (service.service().progress()) {
            case Progress.Paused paused -> Optional.of(paused.cause());
            case Progress.Rolling rolling -> rolling.cause();
            case Progress.RolledBack rolledBack -> Optional.of(rolledBack.cause());
            case Progress.Settled _ -> Optional.empty();
        };
    }

    /** For a view that has no separate line for the rollback. */
    private static FailureCause withRefusals(FailureCause found, RolloutCause cause) {
        return cause instanceof RolloutCause.RollbackRefused refused
                ? found.followedBy(TaskDescriptions.oneLine(refused.refusalText()))
                : found;
    }

    /** Why the revision failed; empty if it did not, or if a later deploy replaced it without a rollback. */
    public Optional<FailureCause> ofRevision(Stack stack, StackRevision revision) {
        if (stack.current().equals(Optional.of(revision))) {
            return hasStopped(revision) ? ofCurrent(revision) : Optional.empty();
        }
        return stack.revisions().stream()
                .filter(next -> next.number() == revision.number() + 1)
                .findFirst()
                .flatMap(next -> undoneBy(stack, next));
    }

    /**
     * Why a revision that another has followed was paused. The cluster does not record that, so it is the newest failure of a
     * version that the revision introduced, for as long as the task history has one.
     */
    public Optional<FailureCause> ofAbandoned(Stack stack, StackRevision revision) {
        if (!hasStopped(revision) || stack.current().equals(Optional.of(revision))) {
            return Optional.empty();
        }
        Optional<StackRevision> before = Rollbacks.revision(stack, revision.number() - 1);
        return facts.status().services().stream()
                .flatMap(service -> service.tasks().stream().map(task -> new WitnessedTask(service, task)))
                .filter(found -> found.task().phase().failure()
                        && revision.specs().contains(found.task().spec())
                        && before.filter(
                                        old -> old.specs().contains(found.task().spec()))
                                .isEmpty())
                .max(Comparator.comparing(found -> found.task().creationOrder()))
                .map(found -> TaskFailureSummary.of(found.task(), found.service(), facts));
    }

    private static boolean hasStopped(StackRevision revision) {
        return revision.result() == StackRevision.Result.PAUSED || revision.result() == StackRevision.Result.FAILED;
    }

    private Optional<FailureCause> ofCurrent(StackRevision revision) {
        return revision.origin() instanceof RevisionOrigin.AutomaticRollback
                ? ofRollback()
                : ofRelease().stream().findFirst();
    }

    /** The failure that an automatic rollback undid; empty for any other revision. */
    public Optional<FailureCause> undoneBy(Stack stack, StackRevision rollback) {
        return rollback.origin()
                .rollback()
                .map(origin -> ofUndone(origin, (service, cause) -> tasks.ofUndone(service, cause, stack, rollback)));
    }

    /** {@code unnamed} finds the task of a cause that names none. */
    private FailureCause ofUndone(
            RevisionOrigin.AutomaticRollback origin,
            BiFunction<ServiceState, RolloutCause, Optional<WitnessedTask>> unnamed) {
        Optional<ServiceState> service = origin.service().flatMap(this::serviceNamed);
        Optional<FailureCause> ofTask = origin.failedTask()
                .or(() -> origin.cause().flatMap(RolloutCause::failedTask))
                .flatMap(tasks::named)
                .or(() -> service.flatMap(found -> origin.cause().flatMap(cause -> unnamed.apply(found, cause))))
                .map(found -> TaskFailureSummary.of(found.task(), found.service(), facts, origin.taskFailure()));
        if (origin.cause().isEmpty()) {
            return ofTask.orElseGet(() -> FailureCause.withoutTask(Optional.empty(), StoredCauses.UNKNOWN));
        }
        RolloutCause cause = origin.cause().get();
        Optional<String> shownName = service.map(ServiceState::shortName).or(origin::service);
        Optional<String> name = service.map(ServiceState::name);
        FailureCause found = ofTask.or(() -> origin.taskFailure()
                        .map(failure ->
                                FailureCause.withoutTask(name, prefix(shownName) + "a new task failed: " + failure)))
                .orElseGet(() -> withoutTask(name, shownName, cause));
        return withRefusals(found, cause);
    }

    private Optional<ServiceState> serviceNamed(String name) {
        return facts.status().services().stream()
                .filter(service ->
                        service.shortName().equals(name) || service.name().equals(name))
                .findFirst();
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
                    : Relevance.UNDONE_FAILURE;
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
            case Fault.RolloutStopped(var name, var cause) -> ofUpdate(service(name), cause);
            case Fault.RevisionUndone undone -> ofUndoneRevision(undone);
            case Fault.TaskEnded(var name, var task) -> TaskFailureSummary.of(task, service(name), facts);
            case Fault.NotRecovered(var name) -> {
                ServiceState service = service(name);
                Optional<Task> task = tasks.unrecovered(service, _ -> true).map(WitnessedTask::task);
                String summary = service.shortName() + " did not recover with a new attempt";
                yield new FailureCause(Optional.of(name), summary, task, List.of());
            }
            case Fault.Broken broken -> ofBrokenService(service(broken.service()));
            case Fault.Abandoned _ ->
                FailureCause.withoutTask(
                        Optional.empty(),
                        "the release was aborted, or a service was removed or rolled back before it finished");
        };
    }

    /** A rollback that fails replaces the recorded cause with its own, which is not why the release failed. */
    private FailureCause ofUpdate(ServiceState service, RolloutCause cause) {
        return abandonedSpec(service)
                .map(spec -> tasks.latestFailureOf(service, spec)
                        .map(this::describe)
                        .orElseGet(() -> FailureCause.withoutTask(
                                Optional.of(service.name()),
                                service.shortName() + ": the update failed; " + StoredCauses.UNKNOWN)))
                .orElseGet(() -> ofRollout(service, cause));
    }

    /** The release's spec of a service that was rolled back alone, if that rollback has failed too. */
    private Optional<SpecKey> abandonedSpec(ServiceState state) {
        Service service = state.service();
        boolean rollbackFailed = service.progress() instanceof Progress.Paused paused
                && paused.isPausedRollback()
                && isOwnFailure(paused.cause());
        return facts
                .history()
                .flatMap(Stack::current)
                .filter(revision -> rollbackFailed
                        && revision.result() != StackRevision.Result.SETTLED
                        && revision.restores().isEmpty())
                .stream()
                .flatMap(revision -> revision.services().values().stream())
                .filter(key ->
                        key.service().equals(service.id()) && key.version().compareTo(service.version()) > 0)
                .findFirst();
    }

    private FailureCause ofRollout(ServiceState service, RolloutCause cause) {
        return tasks.ofRollout(service, cause)
                .filter(_ -> isOwnFailure(cause))
                .map(this::describe)
                .orElseGet(() -> withoutTask(Optional.of(service.name()), Optional.of(service.shortName()), cause));
    }

    private static FailureCause withoutTask(Optional<String> service, Optional<String> shownName, RolloutCause cause) {
        if (cause instanceof RolloutCause.RollbackRefused refused) {
            return withoutTask(service, shownName, refused.failure());
        }
        String summary = switch (cause) {
            case RolloutCause.ReleaseFailed failed -> "another service failed in revision " + failed.failedRevision();
            case RolloutCause.ReleaseCanceled _ -> "the release was canceled";
            default -> prefix(shownName) + TaskError.redactProbeOutput(StoredCauses.text(cause));
        };
        return FailureCause.withoutTask(service, summary);
    }

    private static String prefix(Optional<String> shownName) {
        return shownName.map(name -> name + ": ").orElse("");
    }

    private FailureCause ofUndoneRevision(Fault.RevisionUndone undone) {
        return facts.history()
                .flatMap(this::undoneByReportedRevision)
                .orElseGet(() -> ofUndone(
                        undone.rollback().withTask(undone.rollback().failedTask(), Optional.empty()),
                        (service, cause) ->
                                service.service().preDeploy() ? tasks.ofRollout(service, cause) : Optional.empty()));
    }

    /** A client reads the history after the status, so the history may already have a later revision. */
    private Optional<FailureCause> undoneByReportedRevision(Stack stack) {
        return stack.revisions().stream()
                .filter(revision -> revision.number() == facts.status().stackRevision())
                .findFirst()
                .flatMap(revision -> undoneBy(stack, revision));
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
        String text = health.reason().isEmpty() ? health.state().text() : health.reason();
        return FailureCause.withoutTask(Optional.of(service.name()), service.shortName() + ": " + text);
    }

    private FailureCause describe(WitnessedTask failed) {
        return TaskFailureSummary.of(failed.task(), failed.service(), facts);
    }

    /** A service that is being removed can share its name with its successor. */
    private ServiceState service(String name) {
        return servicesByName.getOrDefault(name, List.of()).stream()
                .min(Comparator.comparing(service -> service.service().removing()))
                .orElseThrow();
    }
}
