package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ProblemKind;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The CLI is connected to the manager node-a. */
class SelfDemotionTest {
    private final StatusException demoted = Status.PERMISSION_DENIED
            .withDescription("Permission denied: node id-node-a is not a manager")
            .asException(ProblemTrailer.of(ProblemKind.PROBLEM_KIND_CALLER_NOT_A_MANAGER));

    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aDemotionThatCutsOffItsOwnReplySucceeds() {
        cluster.nodeUpdateFailures.addAll(List.of(Status.UNAVAILABLE.asException(), demoted));
        assertThat(CommandRun.of(cluster, "node", "demote", "node-a"))
                .isEqualTo(new CommandRun(0, "Manager node-a demoted in the swarm.\n", ""));
    }

    @Test
    void aDemotionSucceedsIfTheNodeNoLongerServesTheRetry() {
        cluster.nodeUpdateFailures.addAll(
                List.of(Status.UNAVAILABLE.asException(), Status.UNIMPLEMENTED.asException()));
        assertThat(CommandRun.of(cluster, "node", "demote", "node-a"))
                .isEqualTo(new CommandRun(0, "Manager node-a demoted in the swarm.\n", ""));
    }

    @Test
    void aRefusalProvesNothingAboutAnotherNodeOrAFirstAttempt() {
        cluster.nodeUpdateFailures.addAll(List.of(Status.UNAVAILABLE.asException(), demoted, demoted));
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
