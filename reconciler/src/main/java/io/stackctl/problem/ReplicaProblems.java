package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.report.TaskFailureCause;
import io.stackctl.rollout.Migrations;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether a service stays below its replicas, whatever the reason. Each slot is timed separately, so a long
 * rolling update is no problem. The times come from the state, so a new leader reaches the same result.
 */
final class ReplicaProblems {
    /**
     * A slot that does not serve. It is {@code starting} if nothing is known to be wrong with its next task, and {@code lasting} if
     * it gets no next task. It is {@code expected} if a reboot explains it.
     */
    private record Outage(Instant since, boolean starting, boolean lasting, boolean expected, String cause) {
        Outage(Instant since, boolean starting, String cause) {
            this(since, starting, false, false, cause);
        }
    }

    private final ClusterState state;
    private final Instant now;
    private final Service service;
    private final ServiceSpec spec;
    private final List<Outage> outages = new ArrayList<>();
    private int wanted;
    private int available;

    /** The number of available slots that are past the recovery period. */
    private int stable;

    private ReplicaProblems(ClusterState state, Instant now, Service service) {
        this.state = state;
        this.now = now;
        this.service = service;
        this.spec = state.spec(service);
    }

    static void find(ClusterState state, Instant now, Service service, Problems found) {
        var problems = new ReplicaProblems(state, now, service);
        if (problems.spec.mode().job()) {
            problems.checkJob();
        } else {
            problems.checkSlots();
        }
        problems.report(found);
    }

    /** A job has no replicas to keep up, but a run that no node accepts would wait unnoticed. */
    private void checkJob() {
        for (SlotTasks slotTasks : SlotTasks.all(state.tasks().of(service.id()))) {
            if (spec.schedule().isEmpty() && staysInterrupted(slotTasks)) {
                wanted++;
                outages.add(
                        new Outage(slotTasks.newest().status().at(), false, true, false, describe(slotTasks.newest())));
            }
        }
        for (Task task : state.tasks().of(service.id())) {
            if (!task.alive() || !task.occupiesSlot()) {
                continue;
            }
            wanted++;
            if (task.node().isPresent()) {
                addAvailable(true);
            } else {
                outages.add(new Outage(latest(task.createdAt(), task.notBefore()), false, describe(task)));
            }
        }
    }

    private void checkSlots() {
        Slots slots = Slots.current(service, spec, SlotTasks.all(state.tasks().of(service.id())), state.nodes());
        wanted = slots.wanted();
        for (SlotTasks slotTasks : slots.kept()) {
            if (slotTasks.slot() instanceof Slot.OnNode(var node) && isDown(node)) {
                // One lost node would otherwise raise an alarm for every global service.
                wanted--;
            } else {
                checkSlot(slotTasks);
            }
        }
        slots.surplus().forEach(this::countStandIn);
        if (!slots.missing().isEmpty()) {
            outages.add(new Outage(lastSlotChange(), true, "a task has not been created"));
        } else if (wanted == 0 && spec.mode().onEachNode()) {
            boolean expected = new Reboots(state, now).explainsLackOfNodes(service);
            outages.add(new Outage(
                    lastSlotChange(), false, false, expected, "no available node meets its placement constraints"));
        }
    }

    private void checkSlot(SlotTasks slotTasks) {
        Task current = slotTasks.newest();
        for (Task task : slotTasks.occupants()) {
            if (isServing(task)) {
                addAvailable(hasElapsed(
                        task.status().runningSince().orElse(task.createdAt()), ProblemLimits.RECOVERY_PERIOD));
                return;
            }
            current = task;
        }
        if (ServiceVerdict.ofTask(spec, current, now) instanceof ServiceVerdict.Idle || isFailedMigration(slotTasks)) {
            addAvailable(true);
        } else {
            outages.add(new Outage(
                    unavailableSince(slotTasks, current),
                    isStarting(current),
                    staysInterrupted(slotTasks),
                    new Reboots(state, now).explainsOutage(slotTasks),
                    describe(current)));
        }
    }

    /** A migration never serves, so it is not down. Its failure is a problem of another kind. */
    private boolean isFailedMigration(SlotTasks slotTasks) {
        return slotTasks.finalAttempt().filter(task -> task.phase().failure()).isPresent()
                && !staysInterrupted(slotTasks)
                && Migrations.isMigration(state, service);
    }

    /** A surplus replica that an update keeps serving stands in for one that is being replaced. */
    private void countStandIn(SlotTasks surplus) {
        if (!outages.isEmpty() && surplus.occupants().stream().anyMatch(this::isServing)) {
            outages.removeLast();
            checkSlot(surplus);
        }
    }

    private static boolean staysInterrupted(SlotTasks slotTasks) {
        return slotTasks
                .finalAttempt()
                .filter(task -> task.phase() == Phase.ORPHANED)
                .isPresent();
    }

    private void addAvailable(boolean isStable) {
        available++;
        stable += isStable ? 1 : 0;
    }

    private void report(Problems found) {
        if (outages.isEmpty() && stable == available) {
            return;
        }
        String id = service.id().value();
        found.addUnresolved(ProblemKind.SERVICE_DEGRADED, id);
        if (stable == 0) {
            found.addUnresolved(ProblemKind.SERVICE_DOWN, id);
        }
        Optional<Outage> longest = outages.stream().filter(this::isOverdue).min(Comparator.comparing(Outage::since));
        if (longest.isEmpty()) {
            return;
        }
        if (outages.stream().filter(this::isOverdue).allMatch(Outage::expected)) {
            found.expect(ProblemKind.SERVICE_DOWN, id);
            found.expect(ProblemKind.SERVICE_DEGRADED, id);
        }
        String count = wanted == 0 ? "" : available + " of " + wanted + " tasks available: ";
        found.add(new Problem(
                        available == 0 ? ProblemKind.SERVICE_DOWN : ProblemKind.SERVICE_DEGRADED,
                        id,
                        available == 0 ? Problem.Severity.CRITICAL : Problem.Severity.WARNING,
                        service.name(),
                        OwningStack.of(state, service),
                        count + longest.get().cause(),
                        TaskProblems.inspection(service))
                .withSince(longest.get().since()));
    }

    private boolean isOverdue(Outage outage) {
        if (outage.lasting()) {
            return true;
        }

        // After an outage, the replicas return one by one. That is no new problem.
        if (outage.starting() && available > 0 && stable == 0) {
            return false;
        }
        boolean rollingOut = outage.starting() && service.progress() instanceof Progress.Rolling;
        return hasElapsed(outage.since(), rollingOut ? ProblemLimits.ROLLOUT_GRACE : ProblemLimits.OUTAGE_GRACE);
    }

    private boolean isServing(Task task) {
        boolean routed =
                ServiceVerdict.ofTask(spec, task, now) instanceof ServiceVerdict.Up || ProjectLifecycle.isOneShot(spec);
        return routed && isReportedHealthy(task) && !isOnDownNode(task);
    }

    private static boolean isReportedHealthy(Task task) {
        return task.phase() == Phase.RUNNING
                && !task.status().processExited()
                && !task.status().unhealthy();
    }

    private static boolean isStarting(Task task) {
        boolean blocked = task.waitReason().isPresent() && !task.waitsFor(WaitReason.Dependency.class);
        return task.alive() && !blocked && task.status().typedError().isEmpty() && SlotHealth.restarts(task) == 0;
    }

    /** The state does not record when a task stopped serving, so this is the latest event that can have caused it. */
    private Instant unavailableSince(SlotTasks slotTasks, Task current) {
        Instant since = slotTasks.tasks().getFirst().createdAt();
        boolean predecessorRan = false;
        for (Task task : slotTasks.tasks()) {
            if (predecessorRan) {
                since = latest(since, task.createdAt());
            }
            predecessorRan = task.status().runningSince().isPresent() || task.phase() == Phase.COMPLETE;
            if (predecessorRan) {
                since = latest(since, task.status().at());
            }
        }
        if (slotTasks.tasks().stream().anyMatch(this::isHandingOver)) {
            // The old task served until its replacement was prepared, however long that took.
            since = latest(since, current.status().at());
        }
        if (isReportedHealthy(current)) {
            // The managers have withdrawn the task because of its node.
            since = latest(
                    since,
                    current.node()
                            .flatMap(state.nodes()::get)
                            .map(Node::updatedAt)
                            .orElse(since));
        }
        boolean periodicRun = spec.restart().periodic() && SlotHealth.restarts(current) == 0;
        return periodicRun ? latest(since, current.notBefore()) : since;
    }

    private boolean isHandingOver(Task task) {
        return !task.occupiesSlot() && isReportedHealthy(task) && !isOnDownNode(task);
    }

    /** The slots of a global service also depend on the nodes. */
    private Instant lastSlotChange() {
        if (!spec.mode().onEachNode()) {
            return service.updatedAt();
        }
        return state.nodes().values().map(Node::updatedAt).reduce(service.updatedAt(), ReplicaProblems::latest);
    }

    private String describe(Task task) {
        return "task " + TaskProblems.slotName(state, task) + ": " + cause(task);
    }

    private String cause(Task task) {
        if (task.status().hasError(TaskError.Unhealthy.class) || !task.alive()) {
            return TaskFailureCause.withoutProbeOutput(task);
        }
        if (isOnDownNode(task)) {
            return "its node is down";
        }
        if (RestartRules.isStoppedByClient(task)) {
            return task.status().error().orElseThrow();
        }
        if (task.status().processExited()) {
            return "its process has exited, and its engine does not respond";
        }
        if (task.phase() == Phase.RUNNING) {
            return "running, but not in the load balancers";
        }
        return task.blockedMessage().orElseGet(() -> TaskFailureCause.withoutProbeOutput(task));
    }

    private boolean isOnDownNode(Task task) {
        return task.node().filter(this::isDown).isPresent();
    }

    private boolean isDown(NodeId id) {
        return state.nodes()
                .get(id)
                .map(node -> node.status().state() == Node.State.DOWN)
                .orElse(true);
    }

    private boolean hasElapsed(Instant since, Duration time) {
        return !now.isBefore(since.plus(time));
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
