package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.release.ReleaseState;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows after the operator has rolled back the converged release {@code good:2}. */
class RejectedReleaseTest {
    private static final OperatorCommand ROLLBACK = new OperatorCommand.Rollback("a", 0);
    private static final OperatorCommand ABORT = new OperatorCommand.Abort("a");

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));

    @BeforeEach
    void deployTwoRevisions() {
        steps.deploy(web("good:1"));
        steps.deploy(web("good:2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "failed", "converged", "canceled deploy", "superseded deploy"})
    void aFailedDeployReturnsToWhatTheRollbackRestored(String history) {
        steps.accepted(ROLLBACK);
        switch (history) {
            case "failed" -> crashUntilPaused();
            case "converged" -> steps.outcome();
            case "canceled deploy" -> {
                steps.begin(web("good:3") + " pre-deploy=hanging");
                steps.accepted(ABORT);
            }
            case "superseded deploy" -> steps.begin(web("hanging:3"));
            default -> {}
        }
        var file = ReleaseSteps.file("a", web("broken:4"));
        int keptRevisions = 1;

        steps.accepted(new OperatorCommand.Deploy(file, true, 0, Optional.empty(), false, false, keptRevisions));

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertSettlesOn("good:1");
        steps.accepted(ROLLBACK);
        assertSettlesOn("good:1");
    }

    @Test
    void anUndoContinuesAlthoughTheHistoryHasDroppedTheRestoredRevision() {
        steps.accepted(ROLLBACK);
        var file = ReleaseSteps.file("a", web("hanging:4"));
        steps.accepted(new OperatorCommand.Deploy(file, true, 0, Optional.empty(), false, false, 1));
        steps.world.settle(Duration.ofSeconds(8));

        steps.accepted(ROLLBACK);
        steps.accepted(ROLLBACK);

        assertSettlesOn("good:1");
    }

    @Test
    void aFailedUpdateThatJoinedTheRollbackDoesNotUndoIt() {
        steps.accepted(ROLLBACK);
        steps.accepted(new OperatorCommand.Update("a", "web", "broken:3", 0));

        assertSettlesOn("good:1");
    }

    @Test
    void aFailureAfterScalingDoesNotUndoTheRollback() {
        steps.accepted(ROLLBACK);
        steps.accepted(new OperatorCommand.Scale("a", "web", 2));
        crashUntilPaused();

        assertThat(steps.state()).isEqualTo(ReleaseState.PAUSED);
        assertThat(steps.services()).containsExactly("a_web good:1 x2");
    }

    @Test
    void abortingTheRollbackAcceptsTheReleaseAgain() {
        steps.accepted(ROLLBACK);
        steps.accepted(ABORT);
        steps.deploy(web("broken:3"));

        assertSettlesOn("good:2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"broken:3", "good:1"})
    void failedDeploysKeepTheRollbackOfOneService(String image) {
        steps.accepted(new OperatorCommand.RollbackService("a", "web"));
        steps.scenario.comesToRest();

        for (int attempt = 0; attempt < 2; attempt++) {
            steps.deploy(web(image), "api broken:3");
            assertSettlesOn("good:1");
        }
    }

    @Test
    void aDeployThatInterruptsARestartStillReturnsToTheConvergedRelease() {
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", ""));
        steps.scenario.comesToRest();
        steps.begin(web("good:2"));
        steps.deploy(web("broken:3"));

        assertSettlesOn("good:2");
    }

    @Test
    void aPausedRollbackConvergesOnceItsTasksHaveRecovered() {
        steps.accepted(ROLLBACK);
        crashUntilPaused();
        assertThat(steps.state()).isEqualTo(ReleaseState.PAUSED);

        Instant limit = steps.world.now.plusSeconds(20);
        while (steps.world.tasks().stream().noneMatch(task -> task.phase() == Phase.RUNNING)
                && steps.world.now.isBefore(limit)) {
            steps.world.settle(Duration.ofMillis(100));
        }
        steps.world.settle(Duration.ofSeconds(1));
        assertThat(steps.state()).as("within the monitor period").isEqualTo(ReleaseState.PAUSED);
        steps.world.settle(Duration.ofMinutes(2));

        assertSettlesOn("good:1");
        assertThat(steps.world.service("a_web").orElseThrow().progress())
                .isInstanceOfSatisfying(
                        Progress.RolledBack.class,
                        rolledBack -> assertThat(rolledBack.failed()).isFalse());
    }

    @Test
    void aRollbackStaysPausedWhileAReplicaRunsTheRejectedRelease() {
        steps.deploy("web good:1");
        steps.deploy("web good:2");
        steps.accepted(ROLLBACK);
        crashUntilPaused();
        steps.world.settle(Duration.ofMinutes(2));
        assertThat(steps.state()).isEqualTo(ReleaseState.PAUSED);

        steps.accepted(ROLLBACK);

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aRollbackThatTheOperatorPausedStaysPaused() {
        steps.accepted(ROLLBACK);
        steps.world.settle(Duration.ofSeconds(2));
        steps.accepted(new OperatorCommand.Operate(Operation.PAUSE, "a", ""));
        steps.world.settle(Duration.ofMinutes(2));

        assertThat(steps.state()).isEqualTo(ReleaseState.PAUSED);
    }

    private static String web(String image) {
        return "web " + image + " replicas=1 rolls-back";
    }

    private void assertSettlesOn(String image) {
        steps.scenario.comesToRest();
        assertThat(steps.services()).containsExactly("a_web " + image + " x1");
        assertThat(steps.state()).isEqualTo(ReleaseState.SETTLED);
    }

    /** The first release exits as soon as it runs, as it would on data that the second one has migrated. */
    private void crashUntilPaused() {
        Instant end = steps.world.now.plusSeconds(20);
        while (steps.state() != ReleaseState.PAUSED && steps.world.now.isBefore(end)) {
            steps.world.settle(Duration.ofMillis(500));
            steps.world.tasks().stream()
                    .filter(task -> task.phase() == Phase.RUNNING)
                    .filter(task -> steps.world
                            .state
                            .spec(task.spec())
                            .container()
                            .image()
                            .equals("good:1"))
                    .forEach(this::crash);
        }
    }

    private void crash(Task task) {
        var agent = Objects.requireNonNull(steps.world.agents.get(task.node().orElseThrow()));
        agent.become(task.key(), Objects.requireNonNull(agent.containers.get(task.key())), Phase.FAILED);
    }
}
