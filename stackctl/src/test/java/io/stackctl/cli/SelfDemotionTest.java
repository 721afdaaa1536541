package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The CLI is connected to the manager node-a. */
class SelfDemotionTest {
    private static final Status DEMOTED =
            Status.PERMISSION_DENIED.withDescription("Permission denied: node id-node-a is not a manager");

    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aDemotionThatCutsOffItsOwnReplySucceeds() {
        cluster.nodeUpdateFailures.addAll(List.of(Status.UNAVAILABLE, DEMOTED));
        assertThat(CommandRun.of(cluster, "node", "demote", "node-a"))
                .isEqualTo(new CommandRun(0, "Manager node-a demoted in the swarm.\n", ""));
    }

    @Test
    void aDemotionSucceedsIfTheNodeNoLongerServesTheRetry() {
        cluster.nodeUpdateFailures.addAll(List.of(Status.UNAVAILABLE, Status.UNIMPLEMENTED));
        assertThat(CommandRun.of(cluster, "node", "demote", "node-a"))
                .isEqualTo(new CommandRun(0, "Manager node-a demoted in the swarm.\n", ""));
    }

    @Test
    void aRefusalProvesNothingAboutAnotherNodeOrAFirstAttempt() {
        cluster.nodeUpdateFailures.addAll(List.of(Status.UNAVAILABLE, DEMOTED, DEMOTED));
        assertThat(CommandRun.of(cluster, "node", "demote", "node-b").err()).contains("Permission denied");
        assertThat(CommandRun.of(cluster, "node", "demote", "node-a").err()).contains("Permission denied");
    }

    @Test
    void theConnectedManagerIsDemotedLast() {
        assertThat(CommandRun.of(cluster, "node", "demote", "node-a", "node-b")
                        .out()
                        .lines())
                .containsExactly("Manager node-b demoted in the swarm.", "Manager node-a demoted in the swarm.");
    }
}
