package io.stackctl.simulation;

import static io.stackctl.simulation.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests Manual changes, such as {@code service rm}, followed by {@code abort}. */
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
}
