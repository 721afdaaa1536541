package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.StoredReasons;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every deploy of a project does what {@code docker compose up -d --wait} does. */
class ProjectLifecycleTest {
    private static final String MIGRATE = "migrate %s replicas=1 one-shot";
    private static final String WEB = "web %s depends_on=migrate condition=COMPLETED";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
    private final World world = steps.world;

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @ParameterizedTest
    @ValueSource(strings = {"good:1", "good:2"})
    void anUpdateWaitsForTheMigrationWhetherOrNotThatChanged(String migration) {
        up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"));
        var old = live("web");

        assertThat(up(MIGRATE.formatted(migration), WEB.formatted("good:2"))).isInstanceOf(Verdict.Converged.class);

        assertThat(tasks("migrate")).extracting(Task::phase).containsExactly(Phase.COMPLETE, Phase.COMPLETE);
        assertThat(live("web")).hasSize(2).doesNotContainAnyElementsOf(old);
        assertThat(live("web")).allMatch(task -> !task.createdAt().isBefore(endOf("migrate")));
    }

    @Test
    void theOrderSurvivesLeaderChangesAndCoversIndirectDependencies() {
        var proxy = "proxy %s depends_on=web";
        up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"), proxy.formatted("good:1"));

        begin(false, MIGRATE.formatted("good:1"), WEB.formatted("good:1"), proxy.formatted("good:2"));
        for (int i = 0; i < 10; i++) {
            steps.accepted(new OperatorCommand.ChangeLeader());
            steps.accepted(new OperatorCommand.Wait(700));
        }

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(live("proxy")).hasSize(2).allMatch(task -> !task.createdAt().isBefore(endOf("migrate")));
    }

    @Test
    void anUnchangedDeployRunsTheMigrationAgainButCreatesNoRevisionAndReplacesNothing() {
        up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"));
        var old = live("web");

        assertThat(up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"))).isInstanceOf(Verdict.Converged.class);

        assertThat(tasks("migrate")).extracting(Task::phase).containsExactly(Phase.COMPLETE, Phase.COMPLETE);
        assertThat(live("web")).isEqualTo(old);
        assertThat(stack().revisions()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {" lifecycle", ""})
    void aDependencyHasNotStartedWhileItsContainerWaits(String mark) {
        world.agents.values().forEach(agent -> agent.engine.pullsStallUntil = world.now.plusSeconds(10));
        var file = ReleaseSteps.file(
                "a", "db good:1 replicas=1" + mark, "web good:1 depends_on=db condition=STARTED" + mark);
        steps.accepted(ReleaseSteps.deploy(file, 0));
        steps.accepted(new OperatorCommand.Wait(2_000));
        var db = tasks("db").getFirst();

        world.leader.report(
                db.node().orElseThrow(), db.key(), Phase.STARTING, "running pre_start hook 1", Optional.empty());
        steps.accepted(new OperatorCommand.Wait(5_000));

        assertThat(tasks("web")).extracting(Task::desired).containsOnly(Desired.READY);
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void anUnchangedDeployRerunsAJob() {
        up("seed good:1 JOB");
        var first = tasks("seed");

        assertThat(up("seed good:1 JOB")).isInstanceOf(Verdict.Converged.class);

        assertThat(tasks("seed")).hasSize(2).doesNotContainAnyElementsOf(first);
    }

    @Test
    void aFailedMigrationFailsTheFirstDeployAtOnce() {
        var began = world.now;

        assertThat(up(MIGRATE.formatted("broken:1"), WEB.formatted("good:1") + " default-deadline"))
                .isInstanceOfSatisfying(
                        Verdict.Failed.class,
                        failed -> assertThat(StoredReasons.of(failed.faults()))
                                .contains(
                                        "service a_web: held back by depends_on migrate: service_completed_successfully"));

        assertThat(tasks("web")).extracting(Task::phase).containsOnly(Phase.READY);
        assertThat(world.now).isBefore(began.plusSeconds(30));
        assertThat(up(MIGRATE.formatted("good:2"), WEB.formatted("good:1"))).isInstanceOf(Verdict.Converged.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMigrationThatFailsLateLeavesTheOldTasksServing(boolean rollsBack) {
        up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"));
        var old = live("web");

        begin(rollsBack, MIGRATE.formatted("crashing:2"), WEB.formatted("good:2"));

        assertThat(steps.outcome()).isInstanceOf(rollsBack ? Verdict.RolledBack.class : Verdict.Failed.class);
        assertThat(tasks("web")).isEqualTo(old);
        assertThat(StackPhase.rollbackReason(stack())
                        .filter(why -> why.contains("service migrate"))
                        .isPresent())
                .isEqualTo(rollsBack);
    }

    @Test
    void theDependentsOutwaitTheLossOfTheMigrationsNode() {
        String migrate = MIGRATE + " no-restart";
        up(migrate.formatted("good:1"), WEB.formatted("good:1"));
        world.agents.values().forEach(agent -> agent.engine.pullsStallUntil = world.now.plusSeconds(20));
        begin(true, migrate.formatted("good:2"), WEB.formatted("good:2"));
        steps.accepted(new OperatorCommand.Wait(2_000));
        Task migration = tasks("migrate").getLast();
        int node = List.copyOf(world.agents.keySet()).indexOf(migration.node().orElseThrow());

        steps.accepted(new OperatorCommand.NodeDown(node, 1_800));
        steps.accepted(new OperatorCommand.Wait(1_500_000));
        assertThat(tasks("migrate").getLast().waiting()).contains("waiting for its node to return");
        assertThat(steps.scenario.operator.verdict("a"))
                .as("the deploy has no verdict yet")
                .isEmpty();
        steps.accepted(new OperatorCommand.Wait(300_000));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(tasks("migrate").getLast().id()).isEqualTo(migration.id());
        assertThat(tasks("migrate")).extracting(Task::phase).containsExactly(Phase.COMPLETE, Phase.COMPLETE);
    }

    @Test
    void aRollbackIsNotHeldBackByTheOldMigration() {
        up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"));
        up(MIGRATE.formatted("good:2"), WEB.formatted("good:2"));
        var updated = live("web");

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        failWhenStarted("migrate");
        assertThat(live("web")).containsAll(updated);

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(live("web"))
                .extracting(task -> world.state.spec(task.spec()).container().image())
                .hasSize(2)
                .allMatch(image -> image.contains("good:1"));
    }

    @Test
    void aFailedRepetitionDoesNotRollTheServiceBackToAnOlderVersion() {
        up(MIGRATE.formatted("good:1 rolls-back"), WEB.formatted("good:1"));
        up(MIGRATE.formatted("good:2 rolls-back"), WEB.formatted("good:1"));

        begin(false, MIGRATE.formatted("good:2 rolls-back"), WEB.formatted("good:1"));
        failWhenStarted("migrate");

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
        assertThat(steps.services()).contains("a_migrate good:2 x1");
    }

    @Test
    void aDeployStartsOnlyTheReplicaThatHasEnded() {
        up("web good:1 no-restart");
        var survivor = live("web").getFirst();
        failWhenStarted("web");
        steps.scenario.comesToRest();

        assertThat(up("web good:1 no-restart")).isInstanceOf(Verdict.Converged.class);

        assertThat(live("web")).hasSize(2).contains(survivor);
    }

    @Test
    void anEndedDependencyStartsBeforeAPreDeployCommand() {
        var db = "db good:1 replicas=1 no-restart";
        up(db, "web good:1 depends_on=db");
        failWhenStarted("db");

        assertThat(up(db, "web good:2 depends_on=db pre-deploy=good")).isInstanceOf(Verdict.Converged.class);

        assertThat(live("db").getFirst().status().runningSince().orElseThrow())
                .isBefore(tasks("web-pre-deploy")
                        .getFirst()
                        .status()
                        .runningSince()
                        .orElseThrow());
    }

    @Test
    void startKeepsTheOrderAfterStop() {
        up(MIGRATE.formatted("good:1"), WEB.formatted("good:1"));
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", ""));

        steps.accepted(new OperatorCommand.Operate(Operation.START, "a", ""));
        steps.scenario.comesToRest();

        assertThat(live("web"))
                .hasSize(2)
                .allMatch(task -> task.status().runningSince().orElseThrow().isAfter(endOf("migrate")));
    }

    @Test
    void anOrdinaryStackDoesNotRerunEndedServices() {
        steps.deploy(MIGRATE.formatted("good:1"), WEB.formatted("good:1"));
        var ran = tasks("migrate");

        steps.deploy(MIGRATE.formatted("good:1"), WEB.formatted("good:2"));

        assertThat(tasks("migrate")).isEqualTo(ran);
    }

    @Test
    void aProjectOfAnEarlierReleaseKeepsItsTasksAndTheirNodesLearnOfTheMark() {
        steps.deploy("web good:1 no-restart");
        var old = live("web");

        assertThat(up("web good:1 no-restart")).isInstanceOf(Verdict.Converged.class);

        assertThat(live("web")).isEqualTo(old);
        var task = old.getFirst();
        var assigned = DesiredNodeStates.of(world.state)
                .desiredState(task.node().orElseThrow())
                .tasks()
                .get(task.key());
        assertThat(ProjectLifecycle.stopsUnhealthy(
                        Objects.requireNonNull(assigned).spec(), true))
                .isFalse();
    }

    @Test
    void anUnhealthyTaskLosesTrafficToAHealthyOneUntilItRecovers() {
        up("web good:1 no-restart");
        var task = live("web").getFirst();

        report(task, Phase.RUNNING, Optional.of(Status.UNHEALTHY));
        assertThat(live("web").getFirst().serving()).isEqualTo(Serving.PENDING);

        report(task, Phase.RUNNING, Optional.empty());
        assertThat(live("web").getFirst().id()).isEqualTo(task.id());
        assertThat(live("web").getFirst().serving()).isInstanceOf(Serving.InRotation.class);
    }

    @Test
    void anUpdateToAnUnhealthyVersionFailsAtTheTimeoutOfTheDeploy() {
        up("web good:1 default-deadline");
        var deadline = world.now.plus(Handlers.PROJECT_TIMEOUT);

        begin(false, "web hanging:2 default-deadline");

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
        assertThat(world.service("a_web").orElseThrow().progress())
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.at()).isBetween(deadline, deadline.plusSeconds(1)));
        assertThat(live("web")).extracting(Task::phase).containsExactly(Phase.RUNNING, Phase.STARTING);
    }

    private Verdict up(String... services) {
        begin(false, services);
        return steps.outcome();
    }

    private void begin(boolean rollsBack, String... services) {
        var file = ReleaseSteps.file(
                "a", Stream.of(services).map(line -> line + " lifecycle").toArray(String[]::new));
        steps.accepted(
                rollsBack
                        ? ReleaseSteps.deploy(file, 0)
                        : new OperatorCommand.Deploy(file, true, 0, Optional.empty(), false, false, 0));
    }

    /** Fails the service's newest task as soon as its process exists. */
    private void failWhenStarted(String service) {
        for (int i = 0; i < 100 && !tasks(service).getLast().phase().started(); i++) {
            world.settle(Duration.ofMillis(100));
        }
        var task = tasks(service).getLast();
        assertThat(task.phase().started()).isTrue();
        var agent = Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
        Objects.requireNonNull(agent.containers.get(task.key())).phase = Phase.FAILED;
        world.leader.report(agent.node(), task.key(), Phase.FAILED);
        world.settle(Duration.ofMillis(100));
    }

    private void report(Task task, Phase phase, Optional<String> error) {
        world.leader.report(task.node().orElseThrow(), task.key(), phase, error);
        world.settle(Duration.ofSeconds(5));
    }

    private Instant endOf(String service) {
        var last = tasks(service).getLast();
        assertThat(last.phase()).isEqualTo(Phase.COMPLETE);
        return last.status().at();
    }

    private Stack stack() {
        return StackPhase.find(world.state, "a", false).orElseThrow();
    }

    private List<Task> live(String service) {
        return tasks(service).stream()
                .filter(task -> task.alive() && task.occupiesSlot())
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
