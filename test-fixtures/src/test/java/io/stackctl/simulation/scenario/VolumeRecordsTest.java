package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.ServiceHealth;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.volume.VolumeCondition;
import org.junit.jupiter.api.Test;

/** Volumes about which the engines and the cluster's records disagree, on three nodes. */
class VolumeRecordsTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @Test
    void theDashboardExplainsAReplacedVolumeUntilTheOriginalIsBack() {
        steps.world.agents.values().forEach(agent -> agent.volumes.lost.put("a_data", VolumeCondition.REPLACED));
        steps.begin("db good:1 replicas=1 volume=data");
        steps.accepted(new OperatorCommand.Wait(10_000));
        assertThat(health().level()).isEqualTo(ServiceHealth.Level.FAILED);
        assertThat(health().reason()).contains("volume a_data was deleted and created again", "stackctl volume import");

        steps.world.agents.values().forEach(agent -> agent.volumes.lost.clear());
        steps.scenario.comesToRest();
        assertThat(health().level()).isEqualTo(ServiceHealth.Level.OK);
    }

    private ServiceHealth health() {
        var status = StatusReader.read(StatusWriter.stack(steps.world.state, "a"));
        return ServiceHealth.of(status.services().getFirst(), status.nodes(), status.at());
    }
}
