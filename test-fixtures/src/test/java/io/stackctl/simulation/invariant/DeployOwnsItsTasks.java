package io.stackctl.simulation.invariant;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.plan.Effect;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.Expectation;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.EditScenario;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The tasks that a deploy starts are in its plan, are monitored, and fail with the configured action. A task is
 * attributed to a deploy if the service was at rest before it, and no other command has followed.
 */
public final class DeployOwnsItsTasks implements Invariant {
    private final ServiceHistory history;
    private Optional<Awaited> awaited = Optional.empty();

    private record Awaited(StackPlan plan, Instant since, ServiceSpec spec, List<Task> serving) {}

    public DeployOwnsItsTasks(ServiceHistory history) {
        this.history = history;
    }

    public void expect(World world, StackPlan plan) {
        List<Task> alive = history.tasks().stream().filter(Task::alive).toList();
        boolean atRest = history.isSettled()
                && world.agents.keySet().stream().noneMatch(world::down)
                && alive.stream().allMatch(task -> ServiceHistory.serves(task) && !mustMove(world, task))
                && history.tasks().stream()
                        .allMatch(task -> task.status().at().plusSeconds(15).isBefore(world.now));
        ClusterState planned = world.leader.withPendingRequests();
        if (atRest && planned.services().size() == 1) {
            ServiceSpec spec =
                    planned.spec(planned.services().values().findFirst().orElseThrow());
            awaited = Optional.of(new Awaited(plan, world.now, spec, alive));
        }
    }

    /** A move that is held back can begin during a deploy that did not cause it. */
    private boolean mustMove(World world, Task task) {
        Node node = world.state.nodes().get(task.node().orElseThrow()).orElseThrow();
        return task.moving()
                || node.availability() == Node.Availability.DRAIN
                || history.spec().placement().constraints().stream().anyMatch(constraint -> excludes(constraint, node));
    }

    private static boolean excludes(Constraint constraint, Node node) {
        boolean equal =
                constraint.value().equals(node.labels().get(constraint.key().replace("node.labels.", "")));
        return equal != (constraint.operator() == Constraint.Operator.EQUAL);
    }

    public void interrupt() {
        awaited = Optional.empty();
    }

    @Override
    public void afterCommit(World world) {
        if (awaited.isEmpty() || !history.exists() || history.service().progress() instanceof Progress.Rolling) {
            return;
        }
        Awaited deploy = awaited.get();
        List<Task> started = history.tasks().stream()
                .filter(task -> !task.createdAt().isBefore(deploy.since()))
                .toList();
        checkFailureAction(deploy, started);
        StackStatus status = StatusReader.read(StatusWriter.stack(world.state, EditScenario.STACK));
        StackPlan plan = deploy.plan();
        Verdict verdict =
                Verdict.of(status, new Expectation(status.revision(), plan.to(), plan.changesStack(), plan.steps()));
        if (verdict instanceof Verdict.InProgress) {
            return;
        }
        interrupt();
        world.coverage.count("exit " + verdict.getClass().getSimpleName());
        if (verdict instanceof Verdict.Converged
                && ServiceHistory.toleratesNoFailure(deploy.spec().update())) {
            checkMonitor(world, deploy, started);
            checkPlan(deploy, started);
        }
    }

    private void checkFailureAction(Awaited deploy, List<Task> started) {
        Rollout policy = deploy.spec().update();
        boolean fails = started.stream()
                .anyMatch(task -> task.phase() == Phase.FAILED
                        && task.status().runningSince().isEmpty()
                        && history.tasks(task.slot()).noneMatch(ServiceHistory::serves));
        if (!fails
                || !ServiceHistory.toleratesNoFailure(policy)
                || !history.spec().equals(deploy.spec())) {
            return;
        }
        Violation.unless(
                !history.isSettled(), "the deploy's task fails without the action %s %s", policy.onFailure(), history);
    }

    private void checkMonitor(World world, Awaited deploy, List<Task> started) {
        Duration monitor = deploy.spec().update().monitor();
        for (Task task : started) {
            Instant end = task.status().runningSince().orElse(world.now).plus(monitor);
            Violation.unless(
                    !ServiceHistory.serves(task)
                            || !world.now.isBefore(end)
                            || MonitorKept.followsMonitoredRun(
                                    world, deploy.spec().update(), task),
                    "the deploy succeeds before slot %s was monitored %s",
                    task.slot().suffix(),
                    history);
        }
        boolean changesNoTask = started.isEmpty() && history.tasks().containsAll(deploy.serving());
        // No deploy succeeds before a slot has recovered from its last crash.
        boolean hasCrashed =
                history.tasks().stream().anyMatch(task -> task.attempts().total() > 0 || task.phase() == Phase.FAILED);
        Violation.unless(
                !changesNoTask
                        || hasCrashed
                        || world.now.isBefore(deploy.since().plus(monitor)),
                "a deploy that starts no task waits for a monitor period %s",
                history);
    }

    private void checkPlan(Awaited deploy, List<Task> started) {
        long replaced = deploy.serving().stream()
                .filter(old -> started.stream().anyMatch(task -> task.slot().equals(old.slot())))
                .count();
        for (PlanStep step : deploy.plan().steps()) {
            if (step.subject().kind() == ObjectKind.SERVICE) {
                Effect effect = step instanceof PlanStep.Change change ? change.effect() : Effect.IN_PLACE;
                int planned = effect instanceof Effect.TasksReplaced replacement ? replacement.tasks() : 0;
                Violation.unless(
                        replaced <= planned,
                        "the plan says %s, but %s tasks were replaced %s",
                        effect,
                        replaced,
                        history);
                Violation.unless(
                        started.isEmpty() || !(effect instanceof Effect.InPlace),
                        "the plan starts no task, but the deploy did %s",
                        history);
            }
        }
    }
}
