package io.stackctl.cli.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.Responses;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TaskRowsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final LargeCluster CLUSTER = new LargeCluster(1, 1, 1, 1, 0);
    private static final String REASON =
            "its node is now named db1, which does not meet the constraint node.hostname==old";

    @Test
    void aTaskThatARenameStoppedSaysWhy() {
        assertThat(rows("db1", ended(0, Phase.SHUTDOWN))).contains(REASON);
    }

    @Test
    void aRenameIsNotBlamedForOtherEnds() {
        assertThat(rows("old", ended(0, Phase.SHUTDOWN))).doesNotContain("constraint");
        assertThat(rows("db1", ended(0, Phase.COMPLETE))).doesNotContain("constraint");
        assertThat(rows("db1", ended(0, Phase.SHUTDOWN), ended(1, Phase.SHUTDOWN)))
                .containsOnlyOnce(REASON);
    }

    private static Task ended(int attempt, Phase phase) {
        return CLUSTER.task(0, 0, attempt, Serving.OUT)
                .withDesiredState(Desired.SHUTDOWN)
                .reporting(Status.of(phase, NOW, ""));
    }

    private static String rows(String hostname, Task... tasks) {
        var state = CLUSTER.state();
        Node node = state.nodes()
                .get(LargeCluster.nodeId(0))
                .orElseThrow()
                .with(NodeBuilder.node(hostname, 1L << 30, NOW).description(), NOW);
        var service = new ServiceState(
                state.services().get(LargeCluster.serviceId(0)).orElseThrow(),
                SpecBuilder.service("db")
                        .constraint(new Constraint("node.hostname", Constraint.Operator.EQUAL, "old"))
                        .build(),
                List.of(tasks),
                Optional.empty(),
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                List.of());
        return TaskRows.of(
                        new Responses.Tasks(List.of(service), Map.of(), List.of(node), List.of(), Set.of()),
                        TaskRows.filters(List.of()),
                        new TaskRows.Options(false, false, true, false, NOW),
                        Set.of(),
                        ImageCommits.NONE)
                .toString();
    }
}
