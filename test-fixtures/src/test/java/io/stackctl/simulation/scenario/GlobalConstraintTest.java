package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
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
    void aRunningServiceStopsOnlyOnPurpose(ComposeDialect dialect) {
        cluster.deploy(proxy("", dialect));
        assertUnplaceable(cluster.diff(proxy(NO_NODE, dialect)));

        cluster.deploy(proxy(NO_NODE, dialect).setAllowPending(true));
        assertThat(ComposeCluster.accepted(cluster.diff(proxy(NO_NODE, dialect)))
                        .warnings())
                .anyMatch(warning -> warning.contains("no node matches"));
    }

    @Test
    void aFirstDeployWarnsAndARollbackToItIsRefused() {
        assertThat(ComposeCluster.accepted(cluster.diff(proxy(NO_NODE, ComposeDialect.STACKCTL)))
                        .warnings())
                .contains("service demo_proxy runs no task, because no node matches its placement constraints");
        cluster.deploy(proxy(NO_NODE, ComposeDialect.STACKCTL));
        cluster.deploy(proxy("", ComposeDialect.STACKCTL));

        assertUnplaceable(cluster.rollBack("demo", 1));
    }

    @Test
    void aConstraintThatStillMatchesIsAccepted() {
        cluster.deploy(proxy("", ComposeDialect.STACKCTL));
        assertThat(ComposeCluster.accepted(cluster.diff(proxy("node.labels.edge != true", ComposeDialect.STACKCTL)))
                        .warnings())
                .noneMatch(warning -> warning.contains("no node matches"));
    }

    static List<ComposeDialect> readings() {
        return List.of(ComposeDialect.STACKCTL, ComposeDialect.PROJECT);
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

    private static DeployRequest.Builder proxy(String constraint, ComposeDialect dialect) {
        String file =
                "services: {proxy: {image: good, restart: always, deploy: {mode: global, placement: {constraints: [%s]}}}}"
                        .formatted(constraint);
        return new ComposeDirectory(Path.of("/srv/demo"), file).request("demo", dialect);
    }
}
