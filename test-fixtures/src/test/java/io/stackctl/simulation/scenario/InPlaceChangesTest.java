package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.plan.Effect;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Operator;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Restart.Condition;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.TaskTimings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change that keeps the containers applies at once, and the tasks that it starts are monitored. */
class InPlaceChangesTest {
    private static final Slot FIRST = new Slot.Replica(1);
    private static final Slot SECOND = new Slot.Replica(2);

    private final OperatorScenario scenario = OperatorScenario.ofNodes(2);
    private final World world = scenario.world;
    private final Operator operator = scenario.operator;
    private final ServiceFile web = new ServiceFile();

    InPlaceChangesTest() {
        web.image = "good:1";
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void addedReplicasThatCrashRollTheDeployBack(int before) {
        web.rollsBack = true;
        web.replicas = before;
        deploy();
        world.slotBehaviors.put(SECOND, "broken");
        web.replicas = 2;

        assertThat(deploy()).isInstanceOf(Verdict.RolledBack.class);
        assertThat(serving()).hasSize(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedScaleUpRestoresTheCountAndKeepsTheImage(boolean project) {
        web.lifecycle = project;
        web.rollsBack = true;
        deploy();
        web.image = "good:2";
        deploy();
        List<Task> before = serving();
        addBrokenReplica();

        assertThat(service().progress()).isInstanceOf(Progress.RolledBack.class);
        assertThat(spec().mode()).isEqualTo(new Mode.Replicated(1));
        assertThat(serving()).isEqualTo(before);
    }

    @Test
    void aFailedScaleUpPausesUntilItIsScaledDown() {
        deploy();
        addBrokenReplica();
        assertThat(service().progress()).isInstanceOf(Progress.Paused.class);

        operator.run(new OperatorCommand.Scale("a", "web", 1));
        world.settle(Duration.ofSeconds(1));

        assertThat(service().progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void changesThatStartNoTaskNeedNoRollout() {
        web.replicas = 2;
        deploy();

        assertThat(update(spec().withMode(new Mode.Replicated(1)))).isEqualTo(Progress.SETTLED);
        assertThat(setRestart(Condition.ON_FAILURE, 1, 9)).isEqualTo(Progress.SETTLED);
    }

    @Test
    void aMovedTaskThatFailsLeavesTheOthersServing() {
        web.replicas = 3;
        web.node = "n0";
        deploy();
        world.slotBehaviors.put(FIRST, "broken");
        web.node = "n1";

        assertThat(deploy()).isInstanceOf(Verdict.Failed.class);
        assertThat(serving())
                .hasSize(2)
                .noneMatch(task -> task.version().equals(service().version()));
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICATED", "GLOBAL"})
    void aMoveIsCountedAndMonitored(ServiceFile.Kind kind) {
        web.kind = kind;
        web.node = "n0";
        deploy();
        web.node = "n1";

        assertRestartsOneTask();
    }

    @Test
    void aRevivedTaskIsCountedAndMonitored() {
        web.noRestart = true;
        deploy();
        crashFirstReplica();
        web.noRestart = false;

        assertRestartsOneTask();
    }

    @Test
    void moreAttemptsReviveATask() {
        deploy();
        crashFirstReplica();
        crashFirstReplica();
        assertThat(setRestart(Condition.ANY, 1, 1)).isEqualTo(Progress.SETTLED);
        assertThat(serving()).isEmpty();

        assertThat(setRestart(Condition.ANY, 1, 5)).isInstanceOf(Progress.Rolling.class);
        assertThat(serving()).hasSize(1);
    }

    @Test
    void aWaitingTaskFollowsTheCurrentDelay() {
        deploy();
        setRestart(Condition.ON_FAILURE, 15, 0);
        crashFirstReplica();

        setRestart(Condition.ON_FAILURE, 600, 0);
        assertThat(serving()).isEmpty();

        assertThat(setRestart(Condition.ON_FAILURE, 1, 0)).isInstanceOf(Progress.Rolling.class);
        assertThat(serving()).hasSize(1);
    }

    @Test
    void aWaitingTaskFollowsTheCurrentCondition() {
        deploy();
        setRestart(Condition.ANY, 15, 0);
        crashFirstReplica();

        setRestart(Condition.NONE, 15, 0);
        assertThat(world.tasks()).noneMatch(Task::alive);

        setRestart(Condition.ANY, 15, 0);
        assertThat(serving()).hasSize(1);
    }

    @Test
    void aTaskDrainsForTheCurrentTime() {
        deploy();
        Duration deadline = spec().timings().progressDeadline();
        update(spec().withTimings(new TaskTimings(Duration.ofMinutes(10), deadline)));
        update(spec().withMode(new Mode.Replicated(0)));
        assertThat(world.tasks()).anyMatch(task -> task.serving() instanceof Serving.Draining);

        update(spec().withTimings(new TaskTimings(Duration.ofSeconds(1), deadline)));

        assertThat(world.tasks()).noneMatch(Task::alive);
    }

    private void assertRestartsOneTask() {
        var preview = (Planned.Accepted) operator.handlers.preview(command());
        assertThat(preview.plan().steps())
                .anyMatch(step -> step instanceof PlanStep.Change(var _, var _, Effect.TasksReplaced effect)
                        && effect.tasks() == 1);
        operator.run(command());
        assertThat(service().progress()).isInstanceOf(Progress.Rolling.class);
        scenario.comesToRest();
        assertThat(operator.verdict("a")).containsInstanceOf(Verdict.Converged.class);
        assertThat(serving()).hasSize(1);
    }

    private void addBrokenReplica() {
        world.slotBehaviors.put(SECOND, "broken");
        operator.run(new OperatorCommand.Scale("a", "web", 2));
        scenario.comesToRest();
    }

    private void crashFirstReplica() {
        Task task = serving().getFirst();
        Agent agent = Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
        agent.become(task.key(), Objects.requireNonNull(agent.containers.get(task.key())), Phase.FAILED);
        world.settle(Duration.ofSeconds(10));
    }

    private Progress setRestart(Condition condition, int delaySeconds, int attempts) {
        return update(
                spec().withRestart(new Restart(condition, Duration.ofSeconds(delaySeconds), attempts, Duration.ZERO)));
    }

    /** Returns the progress with which the update began. */
    private Progress update(ServiceSpec spec) {
        assertThat(operator.handlers.query(operator.handlers.update(service(), spec, false)))
                .isPresent();
        Service planned = world.leader
                .withPendingRequests()
                .services()
                .get(service().id())
                .orElseThrow();
        world.settle(Duration.ofSeconds(15));
        return planned.progress();
    }

    private Verdict deploy() {
        assertThat(operator.run(command())).isTrue();
        scenario.comesToRest();
        return operator.verdict("a").orElseThrow();
    }

    private OperatorCommand.Deploy command() {
        var file = new StackFile("a", new TreeMap<>(Map.of("web", web.copy())), 0, false);
        return new OperatorCommand.Deploy(file, false, 0, Optional.empty(), false, false, 0);
    }

    private Service service() {
        return world.service("a_web").orElseThrow();
    }

    private ServiceSpec spec() {
        return world.state.spec(service());
    }

    private List<Task> serving() {
        return world.tasks().stream()
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .toList();
    }
}
