package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.session.FirstAssignments;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.release.ReleaseState;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.TransactionCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Releases that b0a0f09 left unfinished are finished. Each file is the whole state as one encoded transaction, written by that commit's planners and
 * reconciler in the simulator.
 */
class StoredReleasesTest {
    private static ReleaseSteps resume(String name) throws IOException, DecodeException {
        var stored = TransactionCodec.fromBytes(
                Files.readAllBytes(Path.of("src/test/resources/stored-releases", name + ".bin")));
        var state = ClusterState.EMPTY.with(stored.changes()).restoredAs(stored.basedOn(), stored.at());
        return new ReleaseSteps(OperatorScenario.resuming(state));
    }

    private static void endsWith(ReleaseSteps steps, String... services) {
        steps.scenario.comesToRest();
        assertThat(steps.state()).isEqualTo(ReleaseState.SETTLED);
        assertThat(steps.services()).containsExactly(services);
        steps.scenario.finish();
    }

    @Test
    void credentialsOfAPreDeployJobThatWereSealedUnderItsServicesNameOpen() throws Exception {
        var steps = resume("pre-deploy-with-credentials");
        assertThat(steps.state()).isEqualTo(ReleaseState.PREPARING);

        var message = FirstAssignments.of(DesiredNodeStates.of(steps.world.state), new NodeId("n0"));
        assertThat(message.getLoginsList())
                .singleElement()
                .satisfies(login -> assertThat(login.getLogin()).isEqualTo(Handlers.CREDENTIALS));
        endsWith(steps, "a_web registry.test/good:1 x2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"renamed-and-rolling", "renamed-and-failed"})
    void aServiceThatGaveItsPortToAFailingOneIsRestored(String name) throws Exception {
        endsWith(resume(name), "a_web good:1 x2");
    }

    @Test
    void aScaledCanaryWithAJobRestsAndIsPromoted() throws Exception {
        var steps = resume("scaled-canary-with-job");
        steps.scenario.comesToRest();
        assertThat(steps.state()).isEqualTo(ReleaseState.CANARY);

        steps.accepted(new OperatorCommand.Operate(Operation.PROMOTE, "a", ""));
        endsWith(steps, "a_warm good:3", "a_web good:4 x3");
    }

    @Test
    void aPausedRevisionThatWasRepairedManuallySettlesWithTheRepair() throws Exception {
        var steps = resume("paused-and-repaired");
        steps.scenario.comesToRest();

        steps.deploy("web broken:4");
        endsWith(steps, "a_web good:3 x2");
    }
}
