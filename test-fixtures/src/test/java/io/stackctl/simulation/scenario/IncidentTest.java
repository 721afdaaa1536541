package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackRollback;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.RollbackIntent;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Getting out of a bad release, in simulated time. */
@Tag("simulation")
@Tag("seeded")
class IncidentTest {
    private static final OperatorCommand ROLLBACK = new OperatorCommand.Rollback("a", 0);

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));

    @BeforeEach
    void deployTwoRevisions() {
        steps.deploy("web good:1 replicas=3", "api good:1");
        steps.deploy("web good:2 replicas=3", "api good:2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "paused", "stopped", "updated"})
    void aRepeatedRollbackContinues(String interruption) {
        steps.accepted(ROLLBACK);
        pass(2);
        switch (interruption) {
            case "paused" -> steps.accepted(new OperatorCommand.Operate(Operation.PAUSE, "a", ""));
            case "stopped" -> steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", ""));
            case "updated" -> steps.accepted(new OperatorCommand.Update("a", "web", "broken:3", 0));
            default -> {}
        }

        steps.accepted(ROLLBACK);

        assertConvergesTo("a_api good:1 x2", "a_web good:1 x3");
    }

    @Test
    void abortUndoesAnUnfinishedRollback() {
        steps.accepted(ROLLBACK);
        steps.accepted(new OperatorCommand.Abort("a"));

        assertConvergesTo("a_api good:2 x2", "a_web good:2 x3");
    }

    @Test
    void aRollbackThatWaitedForAnotherOneChangesNothingAndNeitherDoesALaterOne() {
        steps.accepted(ROLLBACK);
        steps.outcome();

        assertThat(plan(new RollbackIntent.BackFrom(2, false)).changes()).isEmpty();
        assertThat(plan(new RollbackIntent.BackFrom(3, true)).changes()).isEmpty();
        assertThat(plan(new RollbackIntent.BackFrom(3, false)).changes()).isEmpty();
        assertThat(restored(plan(new RollbackIntent.ToRevision(2)))).contains(2L);

        steps.begin("web good:3 replicas=3", "api good:1");
        assertThat(plan(new RollbackIntent.BackFrom(3, false)).changes()).isEmpty();
    }

    @Test
    void aRollbackThatWaitedForADeployDoesNotReturnToWhatTheOperatorSaw() {
        steps.begin("web good:3 replicas=3", "api good:2");

        assertThat(restored(plan(new RollbackIntent.BackFrom(2, false)))).contains(1L);
    }

    @ParameterizedTest
    @CsvSource({"broken:4, 1", "broken:4, 30", "hanging:4, 10"})
    void aFailedServiceUpdateIsUndoneAlone(String image, int seconds) {
        steps.accepted(new OperatorCommand.Scale("a", "api", 4));
        steps.accepted(new OperatorCommand.Update("a", "web", "good:3", 0));
        steps.scenario.comesToRest();
        steps.accepted(new OperatorCommand.Update("a", "web", image, 0));
        pass(seconds);
        steps.accepted(ROLLBACK);
        if (steps.state() != ReleaseState.SETTLED) {
            steps.accepted(ROLLBACK);
        }

        assertConvergesTo("a_api good:2 x4", "a_web good:3 x3");
    }

    @Test
    void aCrashOfTheBadVersionDoesNotSlowTheRollbackDown() {
        pass(60);
        Task victim = steps.world.tasks().stream()
                .filter(task -> task.phase() == Phase.RUNNING && task.slot().equals(new Slot.Replica(3)))
                .findFirst()
                .orElseThrow();
        var agent = Objects.requireNonNull(steps.world.agents.get(victim.node().orElseThrow()));
        agent.become(victim.key(), Objects.requireNonNull(agent.containers.get(victim.key())), Phase.FAILED);
        pass(10);

        steps.accepted(ROLLBACK);
        pass(35);

        assertThat(steps.state()).isEqualTo(ReleaseState.SETTLED);
    }

    @ParameterizedTest
    @CsvSource({"volume=data, 1", "volume=data start-first, 2", "volume=data read-only, 2"})
    void aStartFirstRollbackAddsNoWriterBesideAVersionThatStopsFirst(String options, long mostRunning) {
        steps.deploy("db good:1 replicas=1 volume=data start-first");
        steps.deploy("db good:2 replicas=1 " + options);

        steps.accepted(ROLLBACK);
        long observed = 0;
        for (int step = 0; step < 600; step++) {
            steps.world.settle(Duration.ofMillis(50));
            observed = Math.max(
                    observed,
                    steps.world.tasks().stream()
                            .filter(task -> task.phase() == Phase.RUNNING)
                            .count());
        }

        assertThat(observed).isEqualTo(mostRunning);
        assertConvergesTo("a_db good:1 x1");
    }

    private void assertConvergesTo(String... services) {
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(steps.services()).containsExactly(services);
    }

    private StackPlan plan(RollbackIntent intent) {
        var context = new PlanContext(steps.world.now, steps.world.leader::newId, "", "", Optional.empty());
        return ComposeCluster.accepted(
                StackRollback.forIntent(steps.world.state, "a", intent, RollbackOptions.DEFAULT, context));
    }

    private Optional<Long> restored(StackPlan plan) {
        return StackPhase.find(steps.world.state.with(plan.changes()), "a", false)
                .orElseThrow()
                .revisions()
                .getLast()
                .restores();
    }

    private void pass(int seconds) {
        steps.world.settle(Duration.ofSeconds(seconds));
    }
}
