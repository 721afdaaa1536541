package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.StoredReasons;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The updates and rollbacks of a stack follow the conditions in {@code depends_on}. */
class StackRolloutOrderTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
    private final World world = steps.world;

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void anUpdateAndItsRollbackWaitForADependencyBeyondTheirOwnDeadline() {
        steps.deploy("db slow:1", web("good:1"));

        assertThat(steps.deploy("db slow:2", web("good:2"))).isInstanceOf(Verdict.Converged.class);
        assertThat(firstCreated("web")).isAfterOrEqualTo(lastUp("db"));

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(firstCreated("web")).isAfterOrEqualTo(lastUp("db"));
    }

    @Test
    void theShortFormDoesNotOrderAnUpdate() {
        steps.deploy("db good:1", "web good:1 depends_on=db");

        steps.deploy("db good:2", "web good:2 depends_on=db");

        assertThat(firstCreated("web")).isEqualTo(firstCreated("db"));
    }

    @Test
    void aCycleThroughTheShortFormIsIgnored() {
        steps.deploy("db good:1 depends_on=web", web("good:1"));

        assertThat(steps.deploy("db good:2 depends_on=web", web("good:2"))).isInstanceOf(Verdict.Converged.class);
        assertThat(firstCreated("web")).isEqualTo(firstCreated("db"));
    }

    @Test
    void anIndirectDependencyCounts() {
        String proxy = " depends_on=web condition=HEALTHY";
        steps.deploy("db good:1", web("good:1"), "proxy good:1" + proxy);

        steps.deploy("db good:2", web("good:1"), "proxy good:2" + proxy);

        assertThat(firstCreated("proxy")).isAfterOrEqualTo(lastUp("db"));
    }

    @Test
    void aNewServiceWaitsForTheUpdateOfItsDependency() {
        steps.deploy("db good:1");

        assertThat(steps.deploy("db slow:2", web("good:2"))).isInstanceOf(Verdict.Converged.class);
        assertThat(lastUp("web")).isAfter(lastUp("db"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"JOB", "one-shot"})
    void anUpdateWaitsForAChangedMigrationAndDoesNotRepeatAnUnchangedOne(String kind) {
        String web = " depends_on=migrate condition=COMPLETED";
        steps.deploy("migrate batch:1 " + kind, "web good:1" + web);

        assertThat(steps.deploy("migrate batch:2 " + kind, "web good:2" + web)).isInstanceOf(Verdict.Converged.class);
        List<Task> migrations = current("migrate");
        assertThat(migrations)
                .hasSize(2)
                .allSatisfy(task -> assertThat(task.status().at()).isBeforeOrEqualTo(firstCreated("web")));

        assertThat(steps.deploy("migrate batch:2 " + kind, "web good:3" + web)).isInstanceOf(Verdict.Converged.class);
        assertThat(current("migrate")).isEqualTo(migrations);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunningMigrationSuspendsTheDeadlineAndTheDefaultTimeout(boolean firstDeploy) {
        String web = " depends_on=migrate condition=COMPLETED";
        if (!firstDeploy) {
            steps.deploy("migrate batch:1 one-shot", "web good:1" + web);
        }

        steps.begin("migrate batch-long:2 one-shot replicas=1", "web good:2" + web);
        run(Duration.ofSeconds(70));
        assertThat(world.service("a_migrate").orElseThrow().progress()).isEqualTo(Progress.SETTLED);
        assertThat(defersStart()).isTrue();

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(lastUp("web")).isAfter(current("migrate").getFirst().status().at());
        assertThat(defersStart()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY, true", "STARTED, false"})
    void theDefaultTimeoutDoesNotCountTheWaitForTheRolloutOfADependency(String condition, boolean deferred) {
        String web = " depends_on=db condition=" + condition;
        steps.deploy("db good:1 start-first", "web good:1 start-first" + web);

        steps.begin("db hanging:2 start-first", "web hanging:2 start-first" + web);
        run(Duration.ofSeconds(10));

        assertThat(defersStart()).isEqualTo(deferred);
        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
    }

    @Test
    void aMigrationThatNeverEndsPausesTheUpdateAndKeepsRunning() {
        String web = " depends_on=migrate condition=COMPLETED";
        steps.deploy("migrate good:1 one-shot", "web good:1" + web);

        steps.begin("migrate good:2 no-restart", "web good:2" + web);
        run(Duration.ofMinutes(30));
        assertThat(world.service("a_web").orElseThrow().progress()).isInstanceOf(Progress.Rolling.class);

        run(Duration.ofHours(24));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
        assertThat(current("web")).isEmpty();
        assertThat(current("migrate")).extracting(Task::phase).containsOnly(Phase.RUNNING);
    }

    @Test
    void aCanaryWaitsForTheCanaryOfItsDependency() {
        steps.deploy("db good:1", web("good:1"));

        assertThat(steps.canary("db slow:2", web("good:2"))).isInstanceOf(Verdict.Canary.class);
        assertThat(firstCreated("web")).isAfterOrEqualTo(lastUp("db"));

        steps.accepted(new OperatorCommand.Operate(Operation.PROMOTE, "a", ""));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(lastUp("web")).isAfter(lastUp("db"));
    }

    @Test
    void aFailingDependencyIsRolledBackWithoutRestartingItsDependent() {
        steps.deploy("db good:1", web("good:1"));
        List<Task> before = tasks("web");

        assertThat(steps.deploy("db hanging:2", web("good:2"))).isInstanceOf(Verdict.RolledBack.class);
        assertThat(tasks("web")).isEqualTo(before);
    }

    @Test
    void aFailedDependencyHoldsBackAnUpdateUntilTheOperatorOverridesIt() {
        steps.deploy("db good:1", web("good:1"));

        assertThat(deploy(OnFailure.PAUSE, "db broken:2", web("good:2")))
                .isInstanceOfSatisfying(
                        Verdict.Failed.class,
                        failed -> assertThat(StoredReasons.of(failed.faults())).contains("held back by depends_on db"));
        assertThat(current("web")).isEmpty();

        deploy(OnFailure.KEEP, "db broken:2", web("good:2"));
        assertThat(current("web")).extracting(Task::phase).containsExactly(Phase.RUNNING, Phase.RUNNING);
    }

    @Test
    void aFailedDependencyDoesNotPreventScaling() {
        steps.deploy("db good:1", web("good:1"));

        deploy(OnFailure.PAUSE, "db broken:2", web("good:1") + " replicas=3");

        assertThat(tasks("web")).extracting(Task::phase).hasSize(3).containsOnly(Phase.RUNNING);
    }

    private void run(Duration time) {
        world.after(time, () -> {});
        world.runUntil(world.now.plus(time));
    }

    private boolean defersStart() {
        return new RolloutWaits(StatusReader.read(StatusWriter.stack(world.state, "a")), Optional.empty())
                .defersStart();
    }

    private static String web(String image) {
        return "web " + image + " depends_on=db condition=HEALTHY";
    }

    private Verdict deploy(OnFailure action, String... services) {
        steps.accepted(new OperatorCommand.Deploy(
                ReleaseSteps.file("a", services), true, 0, Optional.of(action), false, false, 0));
        return steps.outcome();
    }

    private Instant firstCreated(String service) {
        return current(service).stream()
                .map(Task::createdAt)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Instant lastUp(String service) {
        return current(service).stream()
                .map(task -> task.status().runningSince().orElseThrow())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** The tasks of the service's current spec that have not been stopped. */
    private List<Task> current(String service) {
        var version = world.service("a_" + service).orElseThrow().version();
        return tasks(service).stream()
                .filter(task -> task.version().equals(version) && task.phase() != Phase.SHUTDOWN)
                .toList();
    }

    private List<Task> tasks(String service) {
        return world.state
                .tasks()
                .of(world.service("a_" + service).orElseThrow().id())
                .values()
                .toList();
    }
}
