package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.convert.StackExport;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.plan.Effect;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackRollback;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.wire.proto.DeployRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A fault-free simulated cluster that checks, for each deploy and rollback, that tasks restart as the plan says. */
final class ComposeCluster {
    private static final Duration ROLLOUT_TIME = Duration.ofSeconds(90);
    private static final int REVISIONS = 10;

    private final World world;
    private final Handlers handlers;

    ComposeCluster(int seed) {
        world = new World(seed, new Coverage(), List.of(), false);
        world.calm = true;
        OperatorScenario.formCluster(world, 0);
        world.add(OperatorScenario.upgraded(NodeBuilder.node("n0", 1L << 34, Instant.EPOCH)));
        world.settle(Duration.ofSeconds(5));
        handlers = new Handlers(world);
    }

    Planned diff(DeployRequest.Builder request) {
        return RequestReader.read(message(request), world.state).preview(world.state);
    }

    void deploy(DeployRequest.Builder request) {
        var plan = accepted(diff(request));
        var reply = handlers.query(RequestReader.read(message(request), world.state));
        assertThat(reply).as(handlers.refusal()).isPresent();
        rollOut(plan);
    }

    Planned rollBack(String stack, long revision) {
        var context = new PlanContext(world.now, world.leader::newId, "", "", Optional.empty());
        var planned = StackRollback.plan(world.state, stack, Optional.of(revision), false, context);
        if (planned instanceof Planned.Accepted(var plan)) {
            world.leader.request(plan.changes().toArray(Change[]::new));
            rollOut(plan);
        }
        return planned;
    }

    String export(String stack) {
        return StackExport.of(RequestReader.describe(world.state, stack)).file();
    }

    static StackPlan accepted(Planned planned) {
        return switch (planned) {
            case Planned.Accepted(var plan) -> plan;
            case Planned.Refused(var reasons) -> throw new AssertionError("refused: " + reasons);
        };
    }

    private DeployRequest message(DeployRequest.Builder request) {
        return request.setRequestId(handlers.id().value()).setKeep(REVISIONS).build();
    }

    private void rollOut(StackPlan plan) {
        var before = new TreeMap<String, Map<Slot, TaskKey>>();
        world.state.services().forEach(service -> before.put(service.name(), tasks(service.name())));
        world.settle(ROLLOUT_TIME);
        promoteCanaries();
        for (var stack : world.state.stacks()) {
            assertThat(stack.current().map(StackRevision::result)).contains(StackRevision.Result.SETTLED);
        }
        for (var step : plan.steps()) {
            var old = before.getOrDefault(step.subject().name(), Map.of());
            if (step.subject().kind() == ObjectKind.SERVICE
                    && !old.isEmpty()
                    && (step instanceof PlanStep.Change || step instanceof PlanStep.Keep)) {
                checkRestarts(step, old);
            }
        }
    }

    private void promoteCanaries() {
        var promotions = ServiceOperations.changes(
                world.state, world.state.services().values().toList(), ServiceOperations.Operation.PROMOTE, world.now);
        if (!promotions.isEmpty()) {
            world.leader.request(promotions.toArray(Change[]::new));
            world.settle(ROLLOUT_TIME);
        }
    }

    private void checkRestarts(PlanStep step, Map<Slot, TaskKey> before) {
        var after = tasks(step.subject().name());
        boolean restarted = !after.isEmpty() && after.values().stream().noneMatch(before::containsValue);
        if (startsEndedTasks(step)) {
            assertThat(restarted).as("ended tasks start again: %s", step).isTrue();
            return;
        }
        boolean named = step instanceof PlanStep.Change change
                && change.fields().stream().anyMatch(FieldChange::replacesTasks);
        boolean announced = step instanceof PlanStep.Change change && change.effect() instanceof Effect.TasksReplaced;
        assertThat(restarted).as("tasks restart as the effect says: %s", step).isEqualTo(announced);
        assertThat(restarted).as("tasks restart as the fields say: %s", step).isEqualTo(named);
        if (!restarted) {
            after.keySet().retainAll(before.keySet());
            assertThat(after.values()).as("tasks after %s", step).isSubsetOf(before.values());
        }
    }

    private static boolean startsEndedTasks(PlanStep step) {
        return step instanceof PlanStep.Change change
                && change.fields().stream().anyMatch(field -> field.path().equals("ended tasks"));
    }

    /** The newest task of each slot that is still wanted. Scheduled runs start regardless of any plan. */
    private Map<Slot, TaskKey> tasks(String name) {
        var tasks = new TreeMap<Slot, TaskKey>();
        world
                .service(name)
                .filter(service -> world.state.spec(service).schedule().isEmpty())
                .stream()
                .flatMap(service -> world.state.tasks().of(service.id()).values())
                .filter(task -> task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE)
                .sorted(Comparator.comparing(Task::createdAt))
                .forEach(task -> tasks.put(task.slot(), task.key()));
        return tasks;
    }
}
