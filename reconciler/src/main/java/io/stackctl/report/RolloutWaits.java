package io.stackctl.report;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.report.WaitAdvice.Topic;
import io.stackctl.rollout.PortWaits;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.ReplacedTasks;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotWait;
import io.stackctl.rollout.TargetWait;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.text.BriefDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains what the rollouts and moves of a stack wait for, and until when. {@code revision} is the current one, if it is known. */
public record RolloutWaits(StackStatus status, Optional<StackRevision> revision) {
    /** The waits, each with the settings that shorten it if it has been long. */
    public List<String> lines() {
        return lines(service ->
                advice(service).map(advice -> "; " + advice.text()).findFirst().orElse(""));
    }

    /** For a command that gives the {@link #advice} separately. */
    public List<String> linesWithoutAdvice() {
        return lines(_ -> "");
    }

    private List<String> lines(Function<ServiceState, String> suffix) {
        return activeServices()
                .flatMap(service -> Stream.concat(
                                rolloutWait(service).map(text -> text + suffix.apply(service)).stream(),
                                heldDrain(service).stream())
                        .map(text -> service.name() + ": " + text))
                .toList();
    }

    private Stream<ServiceState> activeServices() {
        return status.services().stream()
                .filter(service ->
                        !service.service().removing() && !service.service().stopped());
    }

    /** The settings behind the current waits that have already cost time. */
    public List<WaitAdvice> advice() {
        return activeServices().flatMap(this::advice).toList();
    }

    private Stream<WaitAdvice> advice(ServiceState service) {
        Stream<WaitAdvice> ofStarts = new SlowStarts(status, service).advice();
        return service.service().progress() instanceof Progress.Rolling rolling
                ? Stream.concat(ofStarts, adviceOnRunningTasks(service, rolling).stream())
                : ofStarts;
    }

    private Optional<WaitAdvice> adviceOnRunningTasks(ServiceState service, Progress.Rolling rolling) {
        List<Task> occupants = service.tasks().stream()
                .filter(task -> task.alive() && task.occupiesSlot())
                .toList();
        List<Task> updated = occupants.stream()
                .filter(task -> task.version().equals(service.service().version())
                        && task.creationOrder().compareTo(rolling.startPosition()) >= 0)
                .toList();
        if (updated.isEmpty() || !updated.stream().allMatch(task -> hasRunFor(task, TaskWaits.MIN_REPORTED_WAIT))) {
            return Optional.empty();
        }
        String name = service.shortName();
        if (updated.stream().anyMatch(task -> portWait(service, task).isPresent())) {
            return Optional.of("a healthcheck ends the wait for a port that is not published")
                    .filter(_ -> !TaskDescriptions.hasHealthcheck(service))
                    .map(text -> new WaitAdvice(name, Topic.LOST_PORT, text));
        }
        Rollout policy = policy(service, rolling);
        String key = rolling.direction() == Progress.Direction.FORWARD ? "update_config" : "rollback_config";
        if (delayEnd(service, rolling).isPresent()) {
            String text = "the rollout pauses for " + BriefDuration.of(policy.delay()) + " between replicas; " + key
                    + ".delay sets that time";
            return Optional.of(new WaitAdvice(name, Topic.DELAY, text));
        }
        if (updated.size() == occupants.size()
                && !updated.stream().allMatch(task -> hasRunFor(task, policy.monitor()))) {
            String text = "new tasks are watched for " + BriefDuration.of(policy.monitor()) + "; " + key
                    + ".monitor sets that time";
            return Optional.of(new WaitAdvice(name, Topic.MONITOR, text));
        }
        return Optional.empty();
    }

    private boolean hasRunFor(Task task, Duration time) {
        return task.status()
                .runningSince()
                .filter(since -> !status.at().isBefore(since.plus(time)))
                .isPresent();
    }

    /** Whether a rollout may not start its next task or end yet, for a reason that has a time limit of its own. */
    public boolean defersStart() {
        return status.services().stream()
                .anyMatch(service -> service.service().progress() instanceof Progress.Rolling rolling
                        && (delayEnd(service, rolling).isPresent()
                                || waitsForDependency(service, new TreeSet<>())
                                || replacedTaskWait(service, rolling).isPresent()
                                || SlotTasks.all(service.tasks()).stream()
                                        .anyMatch(slotTasks -> isDeferred(service, slotTasks))));
    }

    /** Whether a direct or indirect dependency in a stack is rolling out, or is a migration that is running. */
    private boolean waitsForDependency(ServiceState service, Set<String> visited) {
        if (ProjectLifecycle.applies(service.spec()) || !visited.add(service.name())) {
            return false;
        }
        return service.spec().dependencies().stream()
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .filter(entry -> entry.getValue() != Condition.STARTED)
                .anyMatch(entry -> status.services().stream()
                        .filter(other -> other.name().equals(status.name() + "_" + entry.getKey()))
                        .anyMatch(
                                other -> isInProgress(other, entry.getValue()) || waitsForDependency(other, visited)));
    }

    private static boolean isInProgress(ServiceState dependency, Condition condition) {
        return dependency.service().progress() instanceof Progress.Rolling
                || (condition == Condition.COMPLETED
                        && dependency.tasks().stream().anyMatch(task -> task.phase() == Phase.RUNNING));
    }

    /** Whether the service's rollout is within the delay between two replicas. */
    public boolean isInDelay(ServiceState service) {
        return service.service().progress() instanceof Progress.Rolling rolling
                && delayEnd(service, rolling).isPresent();
    }

    private boolean isDeferred(ServiceState service, SlotTasks slotTasks) {
        Task task = slotTasks.newest();
        return task.alive()
                && task.occupiesSlot()
                && SlotWait.of(slotTasks, task).stream().anyMatch(wait -> defers(service, wait));
    }

    private boolean defers(ServiceState service, SlotWait wait) {
        return switch (wait) {
            case SlotWait.OldTask(var stopping) -> stopping;
            case SlotWait.LeaseExpiry _, SlotWait.StorageWriter _, SlotWait.Transfer _ -> true;
            case SlotWait.Restore(var volume) -> !service.stalledRestores().contains(volume);
            case SlotWait.NamespaceOwner(var owner) -> isLimitedByRolloutOf(owner, service);
            // The other slots or services use this time, so their own waits decide.
            case SlotWait.Turn _, SlotWait.Dependency _ -> false;
            // These have no time limit of their own.
            case SlotWait.Obstacle _, SlotWait.LostNode _ -> false;
        };
    }

    private boolean isLimitedByRolloutOf(String ownerName, ServiceState joiner) {
        return status.services().stream()
                .filter(owner -> owner.name().equals(ownerName) && SharedNamespaces.joins(joiner.spec(), owner.spec()))
                .anyMatch(owner -> SlotWait.NamespaceOwner.isLimitedByRollout(owner.service(), owner.spec()));
    }

    /** Empty unless the update delay is running and another replica is left to update. */
    private Optional<Instant> delayEnd(ServiceState service, Progress.Rolling rolling) {
        List<Task> tasks = service.tasks().stream().filter(Task::occupiesSlot).toList();
        List<Task> updated = tasks.stream()
                .filter(task -> task.version().equals(service.service().version()))
                .toList();
        if (updated.size() >= Math.min(tasks.size(), service.service().canary().orElse(Integer.MAX_VALUE))) {
            return Optional.empty();
        }
        return updated.stream()
                .filter(task -> task.creationOrder().compareTo(rolling.startPosition()) >= 0)
                .flatMap(task -> task.status().runningSince().stream())
                .map(since -> since.plus(policy(service, rolling).delay()))
                .filter(status.at()::isBefore)
                .min(Comparator.naturalOrder());
    }

    private static Rollout policy(ServiceState service, Progress.Rolling rolling) {
        return rolling.direction() == Progress.Direction.FORWARD
                ? service.spec().update()
                : service.spec().rollback();
    }

    private Optional<String> rolloutWait(ServiceState service) {
        if (!(service.service().progress() instanceof Progress.Rolling rolling)) {
            return Optional.empty();
        }
        List<SlotTasks> updated = SlotTasks.all(service.tasks()).stream()
                .filter(slotTasks -> slotTasks.newest().alive()
                        && slotTasks.newest().occupiesSlot()
                        && slotTasks.newest().version().equals(service.service().version()))
                .toList();
        // The rollout skips a global task on a lost node if it has a task elsewhere.
        boolean skipsLostNodes =
                service.spec().mode().onEachNode() && !updated.stream().allMatch(RolloutWaits::isOnLostNode);
        Optional<SlotTasks> starting = updated.stream()
                .filter(slotTasks -> isOnLostNode(slotTasks)
                        ? !skipsLostNodes
                        : !slotTasks.newest().isHealthyInRotation())
                .findFirst();
        if (starting.isPresent()) {
            return Optional.of(startWait(service, rolling, starting.get()));
        }
        return targetWait(service, rolling)
                .or(() -> updated.stream()
                        .flatMap(slotTasks -> monitorWait(service, rolling, slotTasks).stream())
                        .findFirst())
                .or(() -> delayEnd(service, rolling)
                        .map(end -> "the delay before the next replica ends in " + until(end)))
                .or(() -> replacedTaskWait(service, rolling));
    }

    private Optional<String> replacedTaskWait(ServiceState service, Progress.Rolling rolling) {
        var replaced = new ReplacedTasks(service.spec(), rolling);
        ServiceSpec outgoing = service.previousSpec().orElse(service.spec());
        return SlotTasks.all(service.tasks()).stream()
                .filter(slotTasks -> ServiceVerdict.currentTask(slotTasks).isHealthyInRotation())
                .flatMap(slotTasks -> ReplacedTasks.stoppingIn(slotTasks).stream()
                        .filter(old ->
                                TaskDescriptions.downNode(old, status.nodes()).isEmpty()
                                        && replaced.awaitedUntil(slotTasks, old, outgoing)
                                                .filter(status.at()::isBefore)
                                                .isPresent()))
                .findFirst()
                .map(old -> label(old) + " is replaced, but its old task "
                        + (old.serving() instanceof Serving.Draining draining
                                ? "drains for another " + until(draining.until())
                                : "has not exited yet"));
    }

    private static boolean isOnLostNode(SlotTasks slotTasks) {
        return SlotWait.of(slotTasks, slotTasks.newest()).contains(new SlotWait.LostNode());
    }

    private String startWait(ServiceState service, Progress.Rolling rolling, SlotTasks slotTasks) {
        Task task = slotTasks.newest();
        if (isOnLostNode(slotTasks)) {
            return label(task) + " waits for node "
                    + TaskDescriptions.hostname(task.node().orElseThrow(), status.nodes())
                    + ", which is down, until it returns or is removed"
                    + TaskDescriptions.downNode(task, status.nodes())
                            .filter(_ -> service.service().preDeploy())
                            .map(node -> "; the command may still be running there, and the deploy fails in "
                                    + until(ProgressDeadline.forLostCommand(service.spec(), node)))
                            .orElse("");
        }
        Optional<String> portWait = portWait(service, task);
        if (portWait.isPresent()) {
            return portWait.get();
        }
        boolean awaitsHealth = TaskWaits.awaitsHealthCheck(task) && TaskDescriptions.hasHealthcheck(service);
        String reason = awaitsHealth
                ? HealthCheckOutput.describe(task)
                        .or(() -> task.status().error().map(TaskDescriptions::oneLine))
                        .orElse("")
                : TaskDescriptions.progressReason(task, service, status.nodes(), status.at());
        String state = label(task)
                + (awaitsHealth
                        ? " has not passed its health check yet"
                        : " is " + TaskDescriptions.state(task, service))
                + (reason.isEmpty() ? "" : " (" + reason + ")");
        boolean awaitsPermission = task.desired() == Desired.READY && task.phase() == Phase.READY;
        if (awaitsPermission || task.waitsFor(WaitReason.Dependency.class) || isDeferred(service, slotTasks)) {
            return state;
        }
        Optional<Instant> timeout = revision.flatMap(StackRevision::deadline)
                .filter(time -> rolling.direction() == Progress.Direction.FORWARD
                        && rolling.startedAt().isBefore(time)
                        && ProjectLifecycle.applies(service.spec()));
        return state + "; it fails in " + until(ProgressDeadline.of(service.spec(), rolling, task, timeout))
                + " at the latest";
    }

    /** The wait of a running replacement for a port on which an older task listened. */
    private Optional<String> portWait(ServiceState service, Task task) {
        boolean awaitsTraffic = task.phase() == Phase.RUNNING
                && task.serving() instanceof Serving.Pending pending
                && !pending.entering();
        if (!awaitsTraffic || task.status().error().isPresent()) {
            return Optional.empty();
        }
        ListeningPorts ports = task.status().ports();
        Duration limit = PortWaits.portWait(
                service.spec(), ports.open().isEmpty() && !ports.closed().isEmpty());
        Optional<Instant> end =
                task.status().runningSince().map(since -> since.plus(limit)).filter(status.at()::isBefore);
        return service.tasks().stream()
                .filter(other -> other.serving() instanceof Serving.InRotation
                        && !other.version().equals(task.version()))
                .flatMap(other -> other.status().ports().reachable().stream())
                .filter(port -> !ports.reachable().contains(port))
                .findFirst()
                .flatMap(port -> end.map(time -> label(task) + " is not listening yet as the previous task did on port "
                        + port + "; the update continues in " + until(time) + " at the latest"));
    }

    private Optional<String> targetWait(ServiceState service, Progress.Rolling rolling) {
        boolean keepsAllTasks =
                service.previousSpec().filter(service.spec()::keepsTasksOf).isPresent();
        Predicate<Task> kept = task -> task.serving() instanceof Serving.InRotation
                && (keepsAllTasks || task.version().equals(service.service().version()));
        boolean rollingBack =
                rolling.isRestoring(revision.flatMap(StackRevision::restores).isPresent());
        List<TargetWait.Member> others =
                status.services().stream().map(RolloutWaits::member).toList();
        return TargetWait.of(member(service), rolling, kept, others, rollingBack).stream()
                .filter(wait -> status.at().isBefore(wait.end()))
                .min(Comparator.comparing(TargetWait::end))
                .map(wait ->
                        "the new target port " + wait.change().to() + " has not been seen to listen yet; the update "
                                + switch (wait.outcome()) {
                                    case CONTINUE -> "continues";
                                    case WARN -> "continues with a warning";
                                    case FAIL -> "fails";
                                }
                                + " in " + until(wait.end()) + " at the latest");
    }

    private static TargetWait.Member member(ServiceState service) {
        return new TargetWait.Member(service.service(), service.spec(), service.previousSpec(), service.tasks());
    }

    private Optional<String> monitorWait(ServiceState service, Progress.Rolling rolling, SlotTasks slotTasks) {
        ServiceSpec spec = service.spec();
        Task task = slotTasks.newest();
        boolean forward = rolling.direction() == Progress.Direction.FORWARD;
        Optional<Duration> probation = SlotHealth.probation(spec, slotTasks, task)
                .or(() -> SlotHealth.inheritedProbation(spec, slotTasks).filter(_ -> forward));
        Duration wait = probation.orElse(policy(service, rolling).monitor());
        return task.status()
                .runningSince()
                .map(since -> since.plus(wait))
                .filter(status.at()::isBefore)
                .map(end ->
                        label(task) + (probation.isPresent() ? " follows a crash, and must stay up" : " is monitored")
                                + " for another " + until(end));
    }

    private Optional<String> heldDrain(ServiceState service) {
        Optional<Node> drained = status.nodes().stream()
                .filter(node -> node.availability() == Node.Availability.DRAIN && servesOn(service, node))
                .findFirst();
        Predicate<NodeId> lost = id -> status.nodes().stream()
                .noneMatch(node -> node.id().equals(id) && node.status().state() != Node.State.DOWN);
        return drained.flatMap(
                node -> ReplacementBudget.holdingBack(service.spec(), SlotTasks.all(service.tasks()), lost, status.at())
                        .map(cause -> "the drain of " + node.description().hostname()
                                + " is held until its failing task is up: " + TaskFailureCause.whyNotUp(cause)));
    }

    private static boolean servesOn(ServiceState service, Node node) {
        return service.tasks().stream()
                .anyMatch(task -> task.serving() instanceof Serving.InRotation
                        && task.node().equals(Optional.of(node.id())));
    }

    private String label(Task task) {
        return new SlotView(task.slot(), Optional.of(task), Optional.empty(), SlotView.Stage.IN_PROGRESS)
                .label(status.nodes());
    }

    private String until(Instant time) {
        return BriefDuration.of(Duration.ofSeconds(
                Math.max(1, Duration.between(status.at(), time).toSeconds())));
    }
}
