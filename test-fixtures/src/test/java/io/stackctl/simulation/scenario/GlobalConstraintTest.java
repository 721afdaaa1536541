package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.Reading;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Refusal;
import io.stackctl.wire.proto.DeployRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Constraints that leave a global service without a node. */
class GlobalConstraintTest {
    private static final String NO_NODE = "node.labels.edge == true";

    private final ComposeCluster cluster = new ComposeCluster(0);

    @ParameterizedTest
    @MethodSource("readings")
    void aRunningServiceStopsOnlyOnPurpose(Reading reading) {
        cluster.deploy(proxy("", reading));
        assertUnplaceable(cluster.diff(proxy(NO_NODE, reading)));

        cluster.deploy(proxy(NO_NODE, reading).setAllowPending(true));
        assertThat(ComposeCluster.accepted(cluster.diff(proxy(NO_NODE, reading)))
                        .warnings())
                .anyMatch(warning -> warning.contains("no node matches"));
    }

    @Test
    void aFirstDeployWarnsAndARollbackToItIsRefused() {
        assertThat(ComposeCluster.accepted(cluster.diff(proxy(NO_NODE, Reading.STACKCTL)))
                        .warnings())
                .contains("service demo_proxy runs no task, because no node matches its placement constraints");
        cluster.deploy(proxy(NO_NODE, Reading.STACKCTL));
        cluster.deploy(proxy("", Reading.STACKCTL));

        assertUnplaceable(cluster.rollBack("demo", 1));
    }

    @Test
    void aConstraintThatStillMatchesIsAccepted() {
        cluster.deploy(proxy("", Reading.STACKCTL));
        assertThat(ComposeCluster.accepted(cluster.diff(proxy("node.labels.edge != true", Reading.STACKCTL)))
                        .warnings())
                .noneMatch(warning -> warning.contains("no node matches"));
    }

    static List<Reading> readings() {
        return List.of(Reading.STACKCTL, Reading.PROJECT);
    }

    private static void assertUnplaceable(Planned planned) {
        assertThat(planned)
                .isInstanceOfSatisfying(
                        Planned.Refused.class,
                        refused -> assertThat(refused.reasons())
                                .singleElement()
                                .isInstanceOf(Refusal.Unplaceable.class)
                                .extracting(Refusal::message)
                                .asString()
                                .contains("no node in the cluster can run", "node.labels.edge", "--allow-pending"));
    }

    private static DeployRequest.Builder proxy(String constraint, Reading reading) {
        String file =
                "services: {proxy: {image: good, restart: always, deploy: {mode: global, placement: {constraints: [%s]}}}}"
                        .formatted(constraint);
        return new ComposeDirectory(Path.of("/srv/demo"), file).request("demo", reading);
    }
}
