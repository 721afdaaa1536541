package io.stackctl.cli.progress;

import io.stackctl.cli.output.Durations;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.progress.ServiceView.Mark;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.HeldUpdates;
import io.stackctl.report.Replicas;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.report.SlotView;
import io.stackctl.report.StackStatus;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.text.ImageName;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds the {@link ServiceView} of a service. */
final class ServiceViews {
    private static final String COMPLETED = "completed";

    /**
     * The rollouts in progress, for which other services may wait.
     *
     * @param positions their order in the status, by the short names of their services
     */
    private record Rollouts(Map<String, Integer> positions, boolean includePreDeploy) {
        static Rollouts of(StackStatus status) {
            var positions = new HashMap<String, Integer>();
            boolean preDeploy = false;
            for (ServiceState service : status.services()) {
                if (service.service().progress() instanceof Progress.Rolling) {
                    positions.putIfAbsent(service.shortName(), positions.size());
                    preDeploy |= service.service().preDeploy();
                }
            }
            return new Rollouts(positions, preDeploy);
        }

        Stream<String> among(Set<String> names) {
            return names.stream().filter(positions::containsKey).sorted(Comparator.comparing(positions::get));
        }
    }

    private final StackStatus status;
    private final Rollouts rollouts;
    private final ServiceState service;
    private final Expectation expected;
    private final Optional<PlanStep> step;
    private final ReleaseStage stage;
    private final String plannedChange;
    private final List<SlotView> slots;
    private final int done;
    private final int desired;

    private ServiceViews(StackStatus status, Rollouts rollouts, ServiceState service, Expectation expected) {
        this.rollouts = rollouts;
        this.status = status;
        this.service = service;
        this.step = PlannedChanges.step(service, expected);
        this.expected = expected;
        this.stage = ReleaseStage.of(status, service, expected);
        this.plannedChange = PlannedChanges.describe(status, service, expected);
        var serviceSlots = SlotView.slots(status, service);
        this.slots = SlotView.of(status, service, serviceSlots);
        int omittedEmptySlots = serviceSlots.wanted()
                - serviceSlots.kept().size()
                - serviceSlots.missing().size();
        this.desired = slots.size() + omittedEmptySlots;
        this.done = (int) slots.stream().filter(this::isDone).count();
    }

    /** Returns the views of all services, in the order of their names. */
    static List<ServiceView> of(StackStatus status, Expectation expected) {
        var rollouts = Rollouts.of(status);
        return status.services().stream()
                .sorted(NaturalOrder.by(ServiceState::shortName))
                .map(service -> new ServiceViews(status, rollouts, service, expected).view())
                .toList();
    }

    /** During a rolling update, a slot that still runs an older task is not done. */
    private boolean isDone(SlotView slot) {
        boolean current = slot.task()
                .map(task -> task.version().equals(service.service().version()))
                .orElse(false);
        return slot.stage() == SlotView.Stage.DONE
                && (current || onlyScales() || !(service.service().progress() instanceof Progress.Rolling));
    }

    private boolean onlyScales() {
        return step.orElse(null) instanceof PlanStep.Change change && change.effect() instanceof Effect.Scaled;
    }

    private ServiceView view() {
        if (service.service().removing()) {
            int remaining = (int) service.tasks().stream().filter(Task::alive).count();
            return line(
                    Mark.MOVING,
                    "removing",
                    remaining + (remaining == 1 ? " task left" : " tasks left") + stopFailure());
        }
        if (service.service().stopped()) {
            int remaining = (int) service.tasks().stream().filter(Task::alive).count();
            return remaining == 0
                    ? line(Mark.UNCHANGED, "stopped", "")
                    : line(
                            Mark.MOVING,
                            "stopping",
                            remaining + (remaining == 1 ? " task left" : " tasks left") + stopFailure());
        }
        if (service.spec().schedule().isPresent()) {
            return line(
                    Mark.DONE,
                    "scheduled",
                    service.service()
                            .due()
                            .map(due -> "next run in " + Durations.brief(Duration.between(status.at(), due.at())))
                            .orElse(""));
        }
        if (waitsForPreDeploy()) {
            return line(Mark.WAITING, "waiting", "for x-pre-deploy");
        }
        var dependency = awaitedDependency();
        if (dependency.isPresent()) {
            return line(Mark.WAITING, "waiting", "for " + dependency.get());
        }
        return switch (service.service().progress()) {
            case Progress.Paused paused
            when paused.userRequested() ->
                line(Mark.WAITING, HeldUpdates.state(service), TaskDescriptions.oneLine(paused.why()));
            case Progress.Paused paused ->
                line(Mark.FAILED, ServiceView.PAUSED, TaskDescriptions.oneLine(paused.why()));
            case Progress.RolledBack rollback -> rolledBack(rollback);
            case Progress.Rolling rolling
            when rolling.isRollingBack() ->
                rolling.why()
                        .map(why -> pendingLine(Mark.MOVING, "rolling back", TaskDescriptions.oneLine(why)))
                        .orElseGet(() -> pendingLine(Mark.MOVING, "rolling back"));
            case Progress.Rolling _, Progress.Settled _ -> done == desired ? convergedView() : unconvergedView();
        };
    }

    /**
     * Returns the dependency that this service's rollout is waiting for. A service gets no new
     * tasks while one of its dependencies is being updated.
     */
    private Optional<String> awaitedDependency() {
        if (!(service.service().progress() instanceof Progress.Rolling rolling)
                || done == desired
                || service.tasks().stream()
                        .anyMatch(task -> task.creationOrder().compareTo(rolling.startPosition()) >= 0)) {
            return Optional.empty();
        }
        return service.spec()
                .dependencies()
                .flatMap(dependencies -> rollouts.among(dependencies.on().keySet())
                        .filter(name -> ProjectLifecycle.applies(service.spec())
                                || dependencies.on().get(name) != Condition.STARTED)
                        .findFirst());
    }

    /** Whether the service's update has not started yet because the deploy's pre-deploy commands are still running. */
    private boolean waitsForPreDeploy() {
        return stage == ReleaseStage.HELD && rollouts.includePreDeploy();
    }

    /** A rollback is not a failure if it was requested or happened before this deploy. */
    private ServiceView rolledBack(Progress.RolledBack rollback) {
        boolean earlier = stage == ReleaseStage.HELD
                || step.filter(PlanStep.Keep.class::isInstance).isPresent()
                || (expected.rollback() && status.stackRevision() == expected.stackRevision());
        boolean harmless = status.phase() == StackPhase.SETTLED || !rollback.failed() || earlier;
        if (harmless && done == desired) {
            return convergedView();
        }
        if (!rollback.failed()) {
            return unconvergedView();
        }
        ServiceView failed = line(Mark.FAILED, "rolled back", TaskDescriptions.oneLine(rollback.why()));
        return done == desired && blamesAnotherService(rollback.cause()) ? failed.shownAsDone() : failed;
    }

    private static boolean blamesAnotherService(RolloutCause cause) {
        return cause instanceof RolloutCause.ReleaseFailed
                || cause instanceof RolloutCause.ReleaseCanceled
                || cause instanceof RolloutCause.OtherServiceFailed;
    }

    private ServiceView pendingLine(Mark mark, String state) {
        return pendingLine(mark, state, pendingSlotStatus());
    }

    private ServiceView pendingLine(Mark mark, String state, String detail) {
        return line(mark, state, detail, pendingNote(this::progressReason), pendingNote(this::lastingReason));
    }

    private ServiceView line(Mark mark, String state, String detail) {
        return line(mark, state, detail, detail, detail);
    }

    private ServiceView line(Mark mark, String state, String detail, String note, String lastingNote) {
        var replicas = Replicas.of(service, status.nodes());
        boolean completed = state.equals(COMPLETED);
        var count = completed ? done + "/" + desired : replicas.ratio();
        return new ServiceView(
                service.shortName(),
                mark,
                done,
                desired,
                count,
                new ServiceView.Shown(mark, completed ? count : steadyCount(replicas)),
                completed ? "" : progressText(mark, replicas),
                state,
                detail,
                plannedChange,
                note,
                lastingNote,
                mark == Mark.DONE && service.service().progress() instanceof Progress.Rolling);
    }

    /** The tasks that Docker counts as desired vary while those of a global service overlap, and while a job runs. */
    private String steadyCount(Replicas replicas) {
        if (isInactive()) {
            return replicas.ratio();
        }
        int total = switch (service.spec().mode()) {
            case Mode.Replicated(int count) -> count;
            case Mode.ReplicatedJob(int concurrent, int completions) -> Math.min(concurrent, completions);
            case Mode.Global _, Mode.GlobalJob _ -> desired;
        };
        return replicas.running() + "/" + total;
    }

    private boolean isInactive() {
        return service.service().removing()
                || service.service().stopped()
                || service.spec().schedule().isPresent();
    }

    private String progressText(Mark mark, Replicas replicas) {
        if (isInactive()) {
            return "";
        }
        if (service.spec().mode().job()) {
            return Math.min(replicas.completed(), desired) + "/" + desired + " " + COMPLETED;
        }
        if (mark == Mark.DONE && replicas.running() > replicas.desired()) {
            return (replicas.running() - replicas.desired()) + " stopping";
        }
        // The reason for a canary's pause has its own count.
        boolean canaryReady = service.service().progress() instanceof Progress.Paused paused
                && paused.cause() instanceof RolloutCause.CanaryReady;
        return RolloutCount.of(status, service, expected)
                .filter(_ -> mark != Mark.DONE && !canaryReady)
                .map(RolloutCount::text)
                .orElse("");
    }

    private ServiceView convergedView() {
        if (step.isPresent()
                && step.get() instanceof PlanStep.Keep keep
                && !(service.service().progress() instanceof Progress.Rolling)) {
            return line(
                    Mark.UNCHANGED,
                    switch (keep.reason()) {
                        case NOT_IN_FILES -> "kept: no longer in the compose file (--prune removes it)";
                        case UNCHANGED -> "unchanged";
                    },
                    "");
        }
        if (isUnknown()) {
            return line(Mark.WAITING, "unknown", slotStatus(slots.getFirst(), this::waitReason));
        }
        Optional<Task> ignored = slots.stream()
                .flatMap(slot -> slot.task().stream())
                .filter(IgnoredFailures::isMarked)
                .findFirst();
        if (ignored.isPresent()) {
            return line(Mark.DONE, ServiceHealth.State.FAILURE_IGNORED.text(), TaskDescriptions.failure(ignored.get()));
        }
        boolean completed = !slots.isEmpty()
                && slots.stream()
                        .flatMap(slot -> slot.task().stream())
                        .allMatch(task -> task.phase() == Phase.COMPLETE || task.awaitsNextRun(status.at()));
        Optional<String> remark = problem().or(this::nextRun);
        String note = remark.orElseGet(() -> String.join("   ", orderAndDuration()));
        return line(
                Mark.DONE,
                completed ? COMPLETED : TaskDescriptions.servingLabel(service),
                remark.orElseGet(this::changes),
                note,
                note);
    }

    /** Whether every task is on a node that is down. */
    private boolean isUnknown() {
        return !slots.isEmpty()
                && slots.stream()
                        .allMatch(slot -> slot.task()
                                .filter(task -> TaskDescriptions.isUnknown(task, status.nodes()))
                                .isPresent());
    }

    private Optional<String> nextRun() {
        return slots.stream()
                .flatMap(slot -> slot.task().stream())
                .filter(task -> task.awaitsNextRun(status.at()))
                .map(Task::notBefore)
                .min(Comparator.naturalOrder())
                .map(next -> "next run in " + Durations.brief(Duration.between(status.at(), next)));
    }

    private Optional<String> problem() {
        return slots.stream()
                .flatMap(slot -> slot
                        .task()
                        .flatMap(TaskDescriptions::problem)
                        .map(problem -> slot.label(status.nodes()) + ": " + problem)
                        .stream())
                .findFirst();
    }

    private ServiceView unconvergedView() {
        boolean hasOutdatedTasks = service.tasks().stream()
                .anyMatch(task -> task.occupiesSlot()
                        && task.alive()
                        && !task.version().equals(service.service().version()));
        boolean placed = slots.stream()
                .filter(slot -> !isDone(slot))
                .anyMatch(slot ->
                        slot.task().filter(Task::alive).flatMap(Task::node).isPresent());
        boolean blocked = !placed
                && slots.stream()
                        .anyMatch(slot -> slot.task().flatMap(Task::waiting).isPresent());
        if (blocked) {
            return pendingLine(Mark.WAITING, "waiting");
        }
        boolean failed = slots.stream().anyMatch(slot -> slot.stage() == SlotView.Stage.FAILED);
        if (failed && !placed) {
            return pendingLine(Mark.FAILED, "failed");
        }
        if (isUnknown()) {
            return pendingLine(Mark.WAITING, "unknown");
        }
        return pendingLine(Mark.MOVING, hasOutdatedTasks ? "updating" : "starting");
    }

    private String stopFailure() {
        return service.tasks().stream()
                .flatMap(task -> task.stopFailure().stream())
                .findFirst()
                .map(reason -> " (" + TaskDescriptions.oneLine(reason) + ")")
                .orElse("");
    }

    /** Describes the first slot that is not done. */
    private String pendingSlotStatus() {
        return slots.stream()
                .filter(slot -> !isDone(slot))
                .findFirst()
                .map(slot -> slotStatus(slot, this::waitReason))
                .orElse("");
    }

    /** Describes the slot that holds the rollout up, which need not be the first that is not done. */
    private String pendingNote(Function<Task, String> waitReason) {
        return slots.stream()
                .filter(slot -> slot.stage() != SlotView.Stage.DONE)
                .findFirst()
                .map(slot -> slotStatus(slot, waitReason))
                .orElseGet(() -> new RolloutWaits(status, Optional.empty()).isInDelay(service)
                        ? "waiting for the delay before the next replica"
                        : pendingSlotStatus());
    }

    private String waitReason(Task task) {
        return TaskDescriptions.waitReason(task, service, status.nodes(), status.at());
    }

    private String progressReason(Task task) {
        return TaskDescriptions.progressReason(task, service, status.nodes(), status.at());
    }

    private String lastingReason(Task task) {
        return TaskDescriptions.awaitsRestart(task, status.at())
                ? "waiting for restart " + task.attempts().total()
                : progressReason(task);
    }

    private String slotStatus(SlotView slot, Function<Task, String> waitReason) {
        if (slot.task().isEmpty()) {
            return slot.label(status.nodes()) + ": not created yet";
        }
        Task task = slot.task().get();
        if (task.phase().failure()) {
            return slot.label(status.nodes()) + ": " + TaskDescriptions.failure(task);
        }
        if (TaskDescriptions.isUnknown(task, status.nodes())) {
            return slot.label(status.nodes()) + ": " + TaskDescriptions.UNKNOWN;
        }
        if (slot.stage() == SlotView.Stage.DONE) {
            return slot.label(status.nodes()) + ": to be replaced";
        }
        var reasons = new ArrayList<String>();
        slot.failedPredecessor().map(TaskDescriptions::failure).ifPresent(reasons::add);
        Optional.of(waitReason.apply(task)).filter(reason -> !reason.isEmpty()).ifPresent(reasons::add);
        return slot.label(status.nodes()) + ": " + TaskDescriptions.state(task, service)
                + (reasons.isEmpty() ? "" : " (" + String.join("; ", reasons) + ")");
    }

    /** Describes what the deploy changed in this service and how long that took. */
    private String changes() {
        Optional<String> image = step.orElse(null) instanceof PlanStep.Change change
                ? change.fields().stream()
                        .filter(field ->
                                field.path().equals("image") || field.path().endsWith(".image"))
                        .findFirst()
                        .map(ServiceViews::imageChange)
                : Optional.empty();
        return String.join(
                "   ",
                Stream.concat(image.stream(), orderAndDuration().stream()).toList());
    }

    private List<String> orderAndDuration() {
        var parts = new ArrayList<String>();
        PlannedChanges.replacement(service, expected)
                .filter(planned -> planned.tasks() > 0 && stage == ReleaseStage.AS_PLANNED)
                .map(planned -> planned.order() == Rollout.Order.STOP_FIRST || planned.forcedStopFirst()
                        ? "stop-first"
                        : "start-first")
                .ifPresent(parts::add);
        elapsed().map(Durations::brief).ifPresent(parts::add);
        return parts;
    }

    private static String imageChange(FieldChange change) {
        String before = change.before().orElse("");
        String after = change.after().orElse("");
        return shortImage(before, after) + " -> " + shortImage(after, before);
    }

    /** Returns only the tag if the repository name is unchanged, and only the digest if the tag is unchanged too. */
    private static String shortImage(String image, String other) {
        var name = ImageName.parse(image);
        if (name.digest().isPresent()
                && name.withoutDigest().equals(ImageName.parse(other).withoutDigest())) {
            return StoredReference.shortDigest(name.digest().get());
        }
        return name.tag().filter(_ -> other.startsWith(name.repository() + ":")).orElseGet(name::withoutDigest);
    }

    private Optional<Duration> elapsed() {
        Instant from = service.service().updatedAt();
        return slots.stream()
                .flatMap(slot -> slot.task().stream())
                .flatMap(task -> task.phase() == Phase.COMPLETE
                        ? Optional.of(task.status().at()).stream()
                        : task.status().runningSince().stream())
                .max(Comparator.naturalOrder())
                .filter(last -> last.isAfter(from))
                .map(last -> Duration.between(from, last));
    }
}
