package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.plan.ObjectKind;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.invariant.StoredReasons;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests manual changes, such as {@code service rm}, followed by {@code abort} or an automatic rollback. */
class ManualChangeAbortTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aRemovalThroughDockersApiDoesNotReopenASettledRelease() {
        steps.deploy("mail good:1", "web good:2");
        steps.accepted(new OperatorCommand.DockerDeploy(file("a", "mail good:1", "web good:2 replicas=1"), false));
        steps.accepted(new OperatorCommand.Wait(20_000));
        steps.accepted(new OperatorCommand.Update("a", "web", "hanging:3", 0));
        steps.accepted(new OperatorCommand.RemoveService("a", "mail", true));

        steps.refused(new OperatorCommand.Abort("a"));
        assertThat(steps.services()).containsExactly("a_web hanging:3 x1");
    }

    @Test
    void aRemovedServiceStaysRemovedWhenFewRevisionsAreKept() {
        steps.deploy("mail good:1", "web good:2");
        steps.begin("web hanging:3 port=8001");
        steps.accepted(new OperatorCommand.Deploy(
                file("a", "web hanging:4 port=8001"), true, 0, Optional.empty(), false, false, 1));
        steps.accepted(new OperatorCommand.RemoveService("a", "mail", false));
        steps.accepted(new OperatorCommand.Abort("a"));
        steps.scenario.comesToRest();

        assertThat(steps.services()).containsExactly("a_web good:2 x2");
    }

    @Test
    void aServiceThatAwaitsPruningKeepsItsScaleThroughALaterUpdateAndAnAbort() {
        steps.deploy("mail good:1", "web good:2");
        steps.begin("web hanging:3");
        steps.accepted(new OperatorCommand.Scale("a", "mail", 3));
        steps.accepted(new OperatorCommand.Update("a", "web", "hanging:4", 0));
        steps.accepted(new OperatorCommand.Abort("a"));
        steps.scenario.comesToRest();

        assertThat(steps.services()).containsExactly("a_mail good:1 x3", "a_web good:2 x2");
    }

    @Test
    void aRemovedServiceStaysRemovedWhenAManualUpdateTakesItsPort() {
        steps.deploy("api good:1", "web good:2 port=8001");
        steps.begin("api hanging:3", "web hanging:4 port=8001");
        steps.accepted(new OperatorCommand.RemoveService("a", "web", false));
        steps.accepted(new OperatorCommand.Update("a", "api", "hanging:5", 8001));

        steps.accepted(new OperatorCommand.Abort("a"));

        steps.scenario.comesToRest();
        assertThat(steps.services()).containsExactly("a_api good:1 x2");
    }

    @Test
    void aScaleIsKeptWhenTwoServicesFailAtOnce() {
        steps.deploy("api good:1 rolls-back", "web good:2 rolls-back");
        steps.begin("api hanging:3 rolls-back", "web hanging:4 rolls-back");

        steps.accepted(new OperatorCommand.Scale("a", "web", 3));

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.services()).containsExactly("a_api good:1 x2", "a_web good:2 x3");
    }

    @Test
    void aRollbackThatNeedsARemovedConfigPausesAndNamesIt() {

        steps.deploy("front good:1", "web good:2 externals");
        steps.accepted(new OperatorCommand.Deploy(
                file("a", "front broken:3", "web good:2"), true, 0, Optional.of(OnFailure.PAUSE), false, false, 0));
        steps.scenario.comesToRest();
        steps.accepted(new OperatorCommand.RemoveObject(ObjectKind.CONFIG, "settings"));

        assertThat(steps.deploy("front broken:4", "web good:2"))
                .isInstanceOfSatisfying(
                        Verdict.Failed.class,
                        failed -> assertThat(StoredReasons.of(failed.faults()))
                                .contains("needs config settings, which no longer exists"));
    }
}
