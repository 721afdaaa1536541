package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Service;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user stopped stays stopped on each path of a release, and a schedule that left the file stops. */
class StoppedServicesTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));

    @ParameterizedTest
    @ValueSource(strings = {"", " lifecycle", " pre-deploy=good"})
    void aStoppedWorkerGetsItsDefinitionAndRunsItWhenItIsStarted(String options) {
        steps.deploy("web good:1" + options, "worker good:1" + options);
        operate(Operation.STOP, "worker");

        assertThat(steps.deploy("web good:2" + options, "worker good:2" + options))
                .isInstanceOf(Verdict.Converged.class);

        assertThat(stopped()).containsExactly("a_worker");
        operate(Operation.START, "worker");
        assertThat(steps.world.tasks())
                .filteredOn(task -> task.alive())
                .hasSize(4)
                .allMatch(task ->
                        steps.world.state.spec(task.spec()).container().image().equals("good:2"));
    }

    @Test
    void noRollbackStartsAStoppedService() {
        steps.deploy("web good:1", "worker good:1");
        steps.deploy("web good:2", "worker good:2");
        operate(Operation.STOP, "worker");

        assertThat(steps.deploy("web broken:3", "worker good:3")).isInstanceOf(Verdict.RolledBack.class);
        steps.accepted(new OperatorCommand.Rollback("a", 1));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(stopped()).containsExactly("a_worker");
        assertThat(steps.services()).containsExactly("a_web good:1 x2", "a_worker good:1 x2");
    }

    @Test
    void aPreDeployCommandDoesNotStartAStoppedDependency() {
        steps.deploy("web good:1 depends_on=db", "db good:1");
        operate(Operation.STOP, "db");

        steps.deploy("web good:2 depends_on=db pre-deploy=good", "db good:1");

        assertThat(stopped()).containsExactly("a_db");
    }

    @Test
    void aWhollyStoppedStackStartsAfterItsPreDeployCommand() {
        steps.deploy("web good:1 depends_on=db", "db good:1", "worker good:1");
        operate(Operation.STOP, "");

        assertThat(steps.deploy("web good:2 depends_on=db pre-deploy=good", "db good:1", "worker good:1"))
                .isInstanceOf(Verdict.Converged.class);

        assertThat(stopped()).isEmpty();
    }

    @Test
    void dockerStackDeployFollowsTheSameRule() {
        steps.deploy("web good:1 port=8080", "worker good:1", "mail good:1");
        operate(Operation.STOP, "worker");
        dockerDeploy("web good:2 port=8080", "worker good:2", "mail good:1");
        assertThat(stopped()).containsExactly("a_worker");

        operate(Operation.STOP, "");
        dockerDeploy("web good:3 port=8080", "worker good:2", "mail good:1");
        assertThat(stopped()).isEmpty();

        operate(Operation.STOP, "web");
        dockerDeploy("web good:4 port=8080", "worker good:2", "mail good:1");
        assertThat(steps.scenario.operator.refusal()).contains("stopped:a_web", "stackctl start a_web");
        assertThat(steps.services()).contains("a_web good:3 x2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " pre-deploy=good"})
    void aRenamedScheduleRunsUnderOneName(String options) {
        steps.deploy("web good:1", "old batch:1 SCHEDULED");

        assertThat(deployWithoutPruning("web broken:2" + options, "new batch:1 SCHEDULED"))
                .isInstanceOf(Verdict.RolledBack.class);
        assertThat(stopped()).isEmpty();

        deployWithoutPruning("web good:3" + options, "new batch:1 SCHEDULED");
        assertThat(stopped()).containsExactly("a_old");

        deployWithoutPruning("web good:3" + options, "old batch:1 SCHEDULED");
        assertThat(stopped()).containsExactly("a_new");
    }

    private Verdict deployWithoutPruning(String... services) {
        var pruning = ReleaseSteps.deploy(file("a", services), 0);
        steps.accepted(new OperatorCommand.Deploy(pruning.file(), false, 0, pruning.onFailure(), false, false, 0));
        return steps.outcome();
    }

    private void dockerDeploy(String... services) {
        var _ = steps.scenario.operator.run(new OperatorCommand.DockerDeploy(file("a", services), false));
        steps.scenario.comesToRest();
    }

    private void operate(Operation operation, String service) {
        steps.accepted(new OperatorCommand.Operate(operation, "a", service));
        steps.scenario.comesToRest();
    }

    private List<String> stopped() {
        return steps.world
                .state
                .services()
                .values()
                .filter(Service::stopped)
                .map(Service::name)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " lifecycle", " pre-deploy=good"})
    void leavingAServiceStoppedIsAcceptedOnceForEachStop(String options) {
        stopWeb(options);
        accept(release(2, options));
        steps.accepted(new OperatorCommand.ChangeLeader());

        steps.accepted(release(3, options));
        steps.outcome();
        assertThat(steps.deploy("web good:4 port=8080" + options, "worker broken:4"))
                .isInstanceOf(Verdict.RolledBack.class);
        steps.accepted(new OperatorCommand.Rollback("a", 1));
        steps.outcome();
        operate(Operation.STOP, "web");
        steps.accepted(release(5, options));
        steps.outcome();
        dockerDeploy("web good:6 port=8080", "worker good:6");
        assertThat(steps.services()).contains("a_web good:6 x2");
        assertThat(stopped()).containsExactly("a_web");

        operate(Operation.START, "web");
        operate(Operation.STOP, "web");
        assertThat(steps.refused(release(7, options))).contains("stopped:a_web");
    }

    @Test
    void theConsentOfDockerStackDeployIsRememberedToo() {
        stopWeb("");
        steps.scenario.operator.handlers.accepting(
                "stopped:a_web", () -> dockerDeploy("web good:2 port=8080", "worker good:2"));

        dockerDeploy("web good:3 port=8080", "worker good:3");

        assertThat(steps.services()).contains("a_web good:3 x2");
        assertThat(stopped()).containsExactly("a_web");
    }

    @Test
    void aClusterOfAnEarlierFormatAsksAtEveryRelease() {
        steps.world.leader.request(
                new Change.PutSettings(steps.world.state.settings().withFormat(Feature.MINIMUM_FORMAT)));
        stopWeb("");
        accept(release(2, ""));

        assertThat(steps.refused(release(3, ""))).contains("stopped:a_web");
    }

    private void stopWeb(String options) {
        steps.accepted(release(1, options));
        steps.outcome();
        operate(Operation.STOP, "web");
    }

    private static OperatorCommand.Deploy release(int version, String options) {
        return ReleaseSteps.deploy(
                file("a", "web good:" + version + " port=8080" + options, "worker good:" + version), 0);
    }

    private void accept(OperatorCommand.Deploy release) {
        assertThat(steps.refused(release)).contains("stopped:a_web");
        steps.scenario.operator.handlers.accepting("stopped:a_web", () -> steps.accepted(release));
        steps.outcome();
    }
}
