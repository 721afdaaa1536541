package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.Verdict;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StackFile;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A rollback succeeds although the old migration refuses the newer schema. */
@Tag("simulation")
@Tag("seeded")
class OldMigrationTest {
    enum Shape {
        PROJECT_SERVICE(" one-shot", " lifecycle"),
        PROJECT_JOB(" JOB", " lifecycle"),
        STACK_SERVICE(" one-shot", ""),
        STACK_JOB(" JOB", "");

        final String migration;
        final String all;

        Shape(String migration, String all) {
            this.migration = migration;
            this.all = all;
        }
    }

    private static final String WORKER = "migrate good:1 replicas=1 no-restart lifecycle";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
    private final World world = steps.world;

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @ParameterizedTest
    @EnumSource
    void aRollbackConvergesAndTheNextDeployMigrates(Shape shape) {
        rollBackSecondRelease(shape);
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertOldVersionServes();

        assertThat(deploy(shape, "good:3", "good:3")).isInstanceOf(Verdict.Converged.class);

        Task migration = tasks("migrate").getLast();
        assertThat(migration.phase()).isEqualTo(Phase.COMPLETE);
        assertThat(image(migration)).contains("good:3");
        assertThat(serving())
                .allMatch(task -> !task.createdAt().isBefore(migration.status().at()));
    }

    @ParameterizedTest
    @EnumSource
    void theRejectedReleaseMigratesAgainWhenItIsDeployedAgain(Shape shape) {
        rollBackSecondRelease(shape);
        steps.outcome();
        var began = world.now;

        assertThat(deploy(shape, "good:2", "good:2")).isInstanceOf(Verdict.Converged.class);

        Task migration = tasks("migrate").getLast();
        assertThat(migration.phase()).isEqualTo(Phase.COMPLETE);
        assertThat(migration.createdAt()).isAfterOrEqualTo(began);
        assertThat(serving())
                .allMatch(task -> !task.createdAt().isBefore(migration.status().at()));
    }

    @ParameterizedTest
    @EnumSource
    void theMigrationOfTheNextDeployMustSucceed(Shape shape) {
        rollBackSecondRelease(shape);
        steps.outcome();

        assertThat(deploy(shape, "broken:3", "good:3")).isInstanceOf(Verdict.Failed.class);

        assertThat(serving()).hasSize(2).allMatch(task -> image(task).contains("good:1"));
    }

    @ParameterizedTest
    @EnumSource
    void aRollbackToAnEarlierRevisionConverges(Shape shape) {
        deploy(shape, "good:1", "good:1");
        deploy(shape, "good:2", "good:2");
        deploy(shape, "good:3", "good:3");

        steps.accepted(new OperatorCommand.Rollback("a", 1));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertOldVersionServes();
    }

    @ParameterizedTest
    @EnumSource
    void anAutomaticRollbackCompletes(Shape shape) {
        deploy(shape, "good:1", "good:1");

        steps.accepted(ReleaseSteps.deploy(file(shape, "good:2", "broken:2"), 0));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertOldVersionServes();
    }

    /** Only the secret returns, so no newer schema explains the failure. */
    @ParameterizedTest
    @EnumSource
    void theFailureCountsIfTheMigrationHasTheSameCode(Shape shape) {
        StackFile file = file(shape, "good:1", "good:1");
        Objects.requireNonNull(file.services().get("migrate")).ownSecret = true;
        steps.accepted(ReleaseSteps.deploy(file, 0));
        steps.outcome();
        StackFile rotated = new StackFile("a", file(shape, "good:1", "good:2").services(), 1, false);
        Objects.requireNonNull(rotated.services().get("migrate")).ownSecret = true;
        steps.accepted(ReleaseSteps.deploy(rotated, 1));
        steps.outcome();

        steps.accepted(new OperatorCommand.Abort("a"));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
        assertThat(tasks("migrate")).noneMatch(IgnoredFailures::isMarked);
    }

    @ParameterizedTest
    @EnumSource
    void anAbortCompletes(Shape shape) {
        deploy(shape, "good:1", "good:1");
        steps.canary(lines(shape, "good:2", "good:2"));

        steps.accepted(new OperatorCommand.Abort("a"));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertOldVersionServes();
    }

    @ParameterizedTest
    @EnumSource
    void aRollbackOfSingleServicesCompletes(Shape shape) {
        deploy(shape, "good:1", "good:1");
        deploy(shape, "good:2", "good:2");

        steps.accepted(new OperatorCommand.RollbackService("a", "migrate"));
        refuseSchema();
        steps.accepted(new OperatorCommand.RollbackService("a", "web"));
        steps.scenario.comesToRest();

        assertOldVersionServes();
    }

    @ParameterizedTest
    @EnumSource
    void theDependentsSurviveADrainARebootAndAStop(Shape shape) {
        rollBackSecondRelease(shape);
        steps.outcome();

        steps.accepted(new OperatorCommand.ChangeLeader());
        steps.accepted(new OperatorCommand.Drain(1, true));
        steps.scenario.comesToRest();
        assertOldVersionServes();

        steps.accepted(new OperatorCommand.Drain(1, false));
        steps.accepted(new OperatorCommand.NodeDown(0, 120));
        steps.accepted(new OperatorCommand.Wait(180_000));
        steps.scenario.comesToRest();
        assertOldVersionServes();

        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", ""));
        steps.scenario.comesToRest();
        steps.accepted(new OperatorCommand.Operate(Operation.START, "a", ""));
        if (shape != Shape.STACK_JOB) {
            refuseSchema(); // A stack's finished job is the only one that does not run again.
        }
        steps.scenario.comesToRest();
        assertOldVersionServes();
    }

    @ParameterizedTest
    @EnumSource
    void aDeployOfTheRevertedFileConverges(Shape shape) {
        rollBackSecondRelease(shape);
        steps.outcome();
        List<Task> before = tasks("migrate");

        begin(shape, "good:1", "good:1");
        if (!shape.all.isEmpty()) {
            refuseSchema();
        }

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(tasks("migrate").equals(before)).isEqualTo(shape.all.isEmpty());
        assertOldVersionServes();
    }

    @Test
    void aMigrationThatNeverSucceededFailsTheRollbackToItsRevision() {
        deploy(Shape.PROJECT_SERVICE, "good:1", "good:1");
        deploy(Shape.PROJECT_SERVICE, "broken:2", "good:2");
        deploy(Shape.PROJECT_SERVICE, "good:3", "good:3");

        steps.accepted(new OperatorCommand.Rollback("a", 2));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
    }

    @ParameterizedTest
    @EnumSource
    void aServiceRollbackToAMigrationThatNeverSucceededStartsNoDependent(Shape shape) {
        deploy(shape, "broken:1", "good:1");
        deploy(shape, "broken:2", "good:1");

        steps.accepted(new OperatorCommand.RollbackService("a", "migrate"));
        steps.accepted(new OperatorCommand.Wait(60_000));

        assertThat(image(tasks("migrate").getLast())).contains("broken:1");
        assertThat(serving()).isEmpty();
        assertThat(tasks("migrate")).noneMatch(IgnoredFailures::isMarked);
    }

    @ParameterizedTest
    @EnumSource
    void aFailedMigrationCountsInARollbackToTheNewestDeploy(Shape shape) {
        rollBackSecondRelease(shape);
        steps.outcome();

        steps.accepted(new OperatorCommand.Rollback("a", 2));
        failMigration("good:2");

        Verdict verdict = steps.outcome();
        assertThat(tasks("migrate"))
                .filteredOn(task -> image(task).contains("good:2"))
                .noneMatch(IgnoredFailures::isMarked);
        boolean retried = shape == Shape.PROJECT_JOB || shape == Shape.STACK_JOB;
        assertThat(tasks("migrate").getLast().phase()).isEqualTo(retried ? Phase.COMPLETE : Phase.FAILED);
        assertThat(verdict).isInstanceOf(retried ? Verdict.Converged.class : Verdict.Failed.class);
    }

    @Test
    void aRollbackToALaterRevisionConvergesWhileTheSchemaIsStillAheadOfIt() {
        for (String image : List.of("good:0", "good:1", "good:2")) {
            deploy(Shape.PROJECT_SERVICE, image, image);
        }
        steps.accepted(new OperatorCommand.Rollback("a", 1));
        failMigration("good:0");
        steps.outcome();

        steps.accepted(new OperatorCommand.Rollback("a", 2));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertOldVersionServes();
    }

    @Test
    void aServerThatIsNotRestartedFailsTheRollback() {
        steps.deploy("migrate good:1 replicas=1 no-restart");
        steps.deploy("migrate good:2 replicas=1 no-restart");

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
    }

    @Test
    void aProjectServiceThatNobodyAwaitsIsAMigrationIfItsVersionHasCompleted() {
        int usualHistory = ClusterSettings.INITIAL.taskHistory();
        world.leader.request(new Change.PutSettings(world.state.settings().withTaskHistory(usualHistory)));
        for (String image : List.of("good:1", "good:2")) {
            steps.deploy("migrate " + image + " replicas=1 one-shot lifecycle", "web " + image + " lifecycle");
            steps.scenario.comesToRest();
        }

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertOldVersionServes();
    }

    @Test
    void aProjectServerThatIsNotRestartedFailsTheRollback() {
        steps.deploy("migrate good:1 replicas=1 no-restart lifecycle");
        steps.deploy("migrate good:2 replicas=1 no-restart lifecycle");

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
    }

    @Test
    void aWorkerThatOnceExitedAndWasLaterReplacedFailsTheRollback() {
        deployWorkerThatExitsOnce();
        steps.deploy("migrate good:2 replicas=1 no-restart lifecycle", "web good:1 lifecycle");

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        refuseSchema();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
    }

    @Test
    void aLateCrashOfAWorkerThatOnceExitedCountsAfterARollback() {
        deployWorkerThatExitsOnce();
        steps.deploy(WORKER, "web good:2 lifecycle");
        steps.accepted(new OperatorCommand.Rollback("a", 0));
        steps.outcome();
        steps.accepted(new OperatorCommand.Wait(600_000));

        failMigration("good:1");

        assertThat(tasks("migrate").getLast().phase()).isEqualTo(Phase.FAILED);
        assertThat(tasks("migrate")).noneMatch(IgnoredFailures::isMarked);
    }

    /** The worker exits with code 0, and the next deploy starts it again. */
    private void deployWorkerThatExitsOnce() {
        int usualHistory = ClusterSettings.INITIAL.taskHistory();
        world.leader.request(new Change.PutSettings(world.state.settings().withTaskHistory(usualHistory)));
        steps.deploy(WORKER, "web good:1 lifecycle");
        endMigration("good:1", Phase.COMPLETE);
        steps.deploy(WORKER, "web good:1 lifecycle");
        assertThat(tasks("migrate")).map(Task::phase).containsExactly(Phase.COMPLETE, Phase.RUNNING);
    }

    private void rollBackSecondRelease(Shape shape) {
        deploy(shape, "good:1", "good:1");
        deploy(shape, "good:2", "good:2");
        steps.accepted(new OperatorCommand.Rollback("a", 0));
        refuseSchema();
    }

    private void assertOldVersionServes() {
        assertThat(serving()).hasSize(2).allMatch(task -> image(task).contains("good:1"));
        var migration = world.service("a_migrate").orElseThrow();
        assertThat(migration.progress()).isInstanceOfAny(Progress.RolledBack.class, Progress.Settled.class);
        assertThat(tasks("migrate")).noneMatch(Task::alive).anyMatch(IgnoredFailures::isMarked);
        assertThat(ServiceVerdict.of(
                        migration,
                        world.state.spec(migration),
                        tasks("migrate"),
                        world.state.nodes().values().toList(),
                        world.now))
                .isInstanceOf(ServiceVerdict.Idle.class);
    }

    private void refuseSchema() {
        failMigration("good:1");
    }

    /** Fails the next run of the migration with that image as soon as its process exists. */
    private void failMigration(String image) {
        endMigration(image, Phase.FAILED);
    }

    private void endMigration(String image, Phase phase) {
        for (int i = 0; i < 2_000 && runningMigration(image).isEmpty(); i++) {
            world.settle(Duration.ofMillis(100));
        }
        Task task = runningMigration(image).orElseThrow();
        var agent = Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
        Objects.requireNonNull(agent.containers.get(task.key())).phase = phase;
        world.leader.report(agent.node(), task.key(), phase);
        world.settle(Duration.ofMillis(100));
    }

    private Optional<Task> runningMigration(String image) {
        return tasks("migrate").stream()
                .filter(task ->
                        task.alive() && task.phase().started() && image(task).contains(image))
                .findFirst();
    }

    private Verdict deploy(Shape shape, String migration, String web) {
        begin(shape, migration, web);
        return steps.outcome();
    }

    private void begin(Shape shape, String migration, String web) {
        steps.accepted(
                new OperatorCommand.Deploy(file(shape, migration, web), true, 0, Optional.empty(), false, false, 0));
    }

    private static StackFile file(Shape shape, String migration, String web) {
        return ReleaseSteps.file("a", lines(shape, migration, web));
    }

    private static String[] lines(Shape shape, String migration, String web) {
        return new String[] {
            "migrate " + migration + " replicas=1" + shape.migration + shape.all,
            "web " + web + " depends_on=migrate condition=COMPLETED" + shape.all
        };
    }

    private String image(Task task) {
        return world.state.spec(task.spec()).container().image();
    }

    private List<Task> serving() {
        return tasks("web").stream()
                .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                .toList();
    }

    private List<Task> tasks(String service) {
        return world.state
                .tasks()
                .of(world.service("a_" + service).orElseThrow().id())
                .values()
                .sorted(Comparator.comparing(Task::creationOrder))
                .toList();
    }
}
